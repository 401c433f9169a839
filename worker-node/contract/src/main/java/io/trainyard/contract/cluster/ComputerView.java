package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A computer of the cluster with all its workers.
 *
 * @param hasMaster whether the master runs on it
 * @param state {@code TRAINING}, {@code HELPING}, {@code IDLE} or {@code LOST}
 * @param runId the run that it trains or helps with
 * @param idleReason {@code NO_RUN}; {@code ENOUGH_WORKERS} if all active runs have the workers that
 *     they asked for; {@code NO_GAIN} if it would make none of them faster; or another reason of
 *     {@link io.trainyard.contract.run.ComputerWork#released}
 * @param threads the most that compute at a time
 * @param linkMegabits per second; null until it has exchanged a large message with another computer
 * @param helpedRuns how many of the stored runs it has helped with
 * @param savedSeconds about how much it has shortened these
 * @param scripts null if it has no GPU and allows no scripts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ComputerView(
    String name,
    boolean hasMaster,
    String state,
    @Nullable String runId,
    @Nullable String idleReason,
    int cores,
    @Nullable Integer threads,
    long memoryBytes,
    @Nullable Double roundTripMillis,
    @Nullable Double linkMegabits,
    List<String> workers,
    int helpedRuns,
    double savedSeconds,
    @Nullable ScriptOffer scripts) {
  public ComputerView {
    workers = List.copyOf(workers);
  }
}
