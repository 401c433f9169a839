package io.trainyard.node.search;

import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import io.trainyard.node.run.SearchTrial.Report;
import io.trainyard.node.run.TrialEndReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which trials ASHA (asynchronous successive halving; Li et al., 2020) stops early. After a
 * ninth and after a third of the epochs, a trial continues only if it is among the best third of
 * those that have come this far before it. So no trial waits for others.
 */
final class AshaRule {
  /** One in this many trials continues, and each rung has this many times more epochs. */
  private static final int REDUCTION = 3;

  private AshaRule() {}

  /** Returns the epochs after which trials are compared; the last epoch is not one of them. */
  static List<Integer> rungs(int epochs) {
    return Stream.of(REDUCTION * REDUCTION, REDUCTION)
        .map(part -> Math.max(1, epochs / part))
        .filter(rung -> rung < epochs)
        .distinct()
        .toList();
  }

  /** Why the trial must stop; empty if it continues. */
  static Optional<TrialEndReason> reasonToStop(Search search, SearchTrial trial) {
    int epochs = search.spec().run().training().hyperparameters().epochs();
    return firstWorse(search, trial, rungs(epochs))
        .map(report -> new TrialEndReason.Worse(report.score(), report.epoch()));
  }

  /**
   * Why a script must stop. One that has logged all its values may still be saving its model. The
   * rungs may become known late, and one that the trial is well past says little about it.
   *
   * @param values how often a whole trial logs the goal; 0 if that is unknown
   */
  static Optional<TrialEndReason> reasonToStop(Search search, SearchTrial trial, int values) {
    String metric = Objects.requireNonNull(search.spec().goal()).metric();
    int done = trial.lastEpoch();
    List<Integer> recent = rungs(values).stream().filter(rung -> done < 2L * rung).toList();
    return firstWorse(search, trial, recent)
        .filter(_ -> done < values)
        .map(report ->
            new TrialEndReason.WorseScript(metric, report.score().value(), report.epoch()));
  }

  private static Optional<Report> firstWorse(
      Search search, SearchTrial trial, List<Integer> rungs) {
    if (search.spec().method() != SearchMethod.ASHA) {
      return Optional.empty();
    }
    return rungs.stream()
        .flatMap(rung -> trial.reportFrom(rung).filter(own -> isWorse(search, rung, own)).stream())
        .findFirst();
  }

  /** Depends only on earlier reports, so each master comes to the same result at any time. */
  private static boolean isWorse(Search search, int rung, Report own) {
    List<Report> earlier =
        search.trials().stream()
            .flatMap(trial -> trial.reportFrom(rung).stream())
            .filter(report -> report.offset() < own.offset())
            .toList();
    long better =
        earlier.stream().filter(report -> beats(search.spec().goal(), report, own)).count();
    return better >= Math.max(1, (earlier.size() + 1) / REDUCTION);
  }

  /** A tie stops no script, because an argument such as a decay may have had no effect yet. */
  private static boolean beats(@Nullable SearchGoal goal, Report report, Report own) {
    if (goal != null) {
      return goal.bestFirst().compare(report.score().value(), own.score().value()) < 0;
    }
    return report.score().isBetterThan(own.score())
        || (report.score().equals(own.score()) && report.loss() <= own.loss());
  }
}
