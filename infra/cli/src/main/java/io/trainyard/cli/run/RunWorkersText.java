package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.text.ComputerWorkText;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerCountChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the workers that learn a run together. */
public final class RunWorkersText {
  private RunWorkersText() {}

  /** The number of workers that have learned a run, with its changes. */
  static String of(List<WorkerCountChange> counts) {
    return counts.stream()
        .map(
            count ->
                count.workers()
                    + (count.iteration() == 1
                        ? ""
                        : " from iteration " + QuantityFormat.count(count.iteration())))
        .collect(Collectors.joining(", "));
  }

  /** Why one worker learns a run although more were requested. */
  static String of(CodedReason limit) {
    return limit.code().equals(ReasonCode.ONE_WORKER_LARGE_NETWORK.name())
        ? "more can learn only networks of up to %s parameters"
            .formatted(QuantityFormat.count(RunWorkers.MAX_PARAMETERS))
        : "more can learn only datasets that fit into the memory of a worker";
  }

  /** Short enough for a progress line: {@code 7,100 + 6,900, 6 % exchanging}. */
  public static String brief(RunWorkers workers) {
    String speeds =
        workers.speeds().stream()
            .map(speed -> QuantityFormat.count(Math.round(speed.imagesPerSecond())))
            .collect(Collectors.joining(" + "));
    return speeds + ", " + Math.round(100 * workers.exchangeShare()) + " % exchanging";
  }

  public static String of(RunWorkers workers, int folds) {
    String speeds =
        workers.speeds().stream()
            .map(speed -> speed.worker() + " " + QuantityFormat.rate(speed.imagesPerSecond()))
            .collect(Collectors.joining(", "));
    int missing = workers.count() - workers.speeds().size();
    return "%d (%s%s); %s of the time goes into exchanging %s"
        .formatted(
            workers.count(),
            speeds,
            missing > 0 ? ", " + missing + " missing" : "",
            QuantityFormat.percent(workers.exchangeShare()),
            folds == 1 ? "weights" : "the networks of the " + folds + " folds");
  }

  /** What each computer has done; empty if one did all, and no other offered its help. */
  public static Optional<String> computers(RunResult result) {
    return result.computers().stream()
        .map(work -> work.computer() + " " + ComputerWorkText.PLAIN.of(work) + ".")
        .reduce((text, next) -> text + " " + next);
  }
}
