package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The workers that train a run together.
 *
 * @param count their number. If it is higher than that of {@code speeds}, some are missing, and the
 *     run's own worker trains on their shards
 * @param exchangeShare the fraction of time that the run's own worker spends on exchanging networks
 *     with the others, 0 to 1
 * @param limit what limits the run now; null if nothing does
 * @param computers what each has done so far, the run's own first; empty in metrics
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunWorkers(
    int count,
    double exchangeShare,
    List<WorkerSpeed> speeds,
    @Nullable Bottleneck limit,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ComputerWork> computers) {

  public RunWorkers {
    speeds = List.copyOf(speeds);
    computers = computers == null ? List.of() : List.copyOf(computers);
  }

  /** Workers that nothing limits. */
  public static RunWorkers unlimited(int count, double exchangeShare, List<WorkerSpeed> speeds) {
    return new RunWorkers(count, exchangeShare, speeds, null, List.of());
  }
}
