package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The computer on which a worker runs.
 *
 * @param roundTripMillis how long the worker's last heartbeat took to a Kafka broker and back; null
 *     before the first
 * @param threads the most that compute at a time, for all its workers together
 * @param load null in the first seconds of a worker
 * @param work of this worker since its previous heartbeat
 * @param scripts null if it has no GPU and allows no scripts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Computer(
    String name,
    int cores,
    long memoryBytes,
    @Nullable Double roundTripMillis,
    @Nullable Integer threads,
    @Nullable Load load,
    @Nullable Work work,
    @Nullable ScriptOffer scripts) {
  /**
   * What the computer and one node on it use. Fractions are from 0 to 1.
   *
   * @param processor share of all cores
   * @param usedMemoryBytes null if the system does not tell them from its caches
   * @param nodeHeap share of the node's largest heap
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Load(
      double processor,
      @Nullable Long usedMemoryBytes,
      long freeDiskBytes,
      double nodeProcessor,
      long nodeMemoryBytes,
      double nodeHeap) {}

  /**
   * How a worker has spent some seconds. For the rest of the time, it has waited.
   *
   * @param linkMegabits per second, as its latest large message went to Redis or came from there
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Work(
      double seconds, double computing, double exchanging, @Nullable Double linkMegabits) {}

  /** The same computer with what it has for scripts. */
  public Computer with(ScriptOffer offer) {
    ScriptOffer stated = offer.equals(ScriptOffer.NONE) ? null : offer;
    return new Computer(name, cores, memoryBytes, roundTripMillis, threads, load, work, stated);
  }
}
