package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The computer on which a worker runs.
 *
 * @param roundTripMillis how long the worker's last heartbeat took to a Kafka broker and back; null
 *     before the first
 * @param threads the most that compute at a time, for all its workers together; null from workers
 *     of earlier versions
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Computer(
    String name,
    int cores,
    long memoryBytes,
    @Nullable Double roundTripMillis,
    @Nullable Integer threads) {

  /** A computer whose worker does not name its threads. */
  public Computer(String name, int cores, long memoryBytes, @Nullable Double roundTripMillis) {
    this(name, cores, memoryBytes, roundTripMillis, null);
  }
}
