package io.trainyard.node.search;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import io.trainyard.node.run.StateExplanation;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** What a search over a script concludes from its trials. */
record ScriptTrials(RunRegistry registry, Search search) {
  private static final int FAILURES_TO_GIVE_UP = 3;
  private static final int SHOWN_NAMES = 20;

  /** The last reported value of the goal; empty unless it is finite. */
  static Optional<Double> value(SearchTrial trial) {
    return trial.lastReport().map(report -> report.score().value()).filter(Double::isFinite);
  }

  /**
   * The best trial so far, without those that failed or were stopped. The end of the search fixes
   * it, because a trial can be resumed afterwards.
   */
  Optional<SearchTrial> best() {
    Search.End end = search.end();
    return search.trials().stream()
        .filter(trial -> value(trial).isPresent())
        .filter(trial ->
            end == null
                ? has(trial, run -> !run.hasEnded() || run.state() == RunState.SUCCEEDED)
                : trial.runId().equals(end.event().bestRunId()) && has(trial, _ -> true))
        .min(Comparator.comparing(trial -> value(trial).orElseThrow(), goal().bestFirst()));
  }

  /** How often a whole trial logs the goal; 0 while that is unknown. */
  int values() {
    Integer given = goal().values();
    return given != null
        ? given
        : search.trials().stream()
            .filter(trial -> is(trial, RunState.SUCCEEDED))
            .flatMap(trial -> trial.lastReport().stream())
            .min(Comparator.comparingLong(SearchTrial.Report::offset))
            .map(SearchTrial.Report::epoch)
            .orElse(0);
  }

  /** Why further trials would be wasted; empty if they would not. */
  Optional<StateExplanation> reasonToGiveUp() {
    List<Run> succeeded =
        registry.trialRuns(search).filter(run -> run.state() == RunState.SUCCEEDED).toList();
    if (succeeded.isEmpty()) {
      long failed =
          search.trials().stream()
              .limit(FAILURES_TO_GIVE_UP)
              .filter(trial -> is(trial, RunState.FAILED))
              .count();
      return failed == FAILURES_TO_GIVE_UP
          ? Optional.of(StateExplanation.of(ReasonCode.SEARCH_TRIALS_FAILED, failed))
          : Optional.empty();
    }
    if (search.trials().stream().anyMatch(trial -> trial.lastEpoch() > 0)) {
      return Optional.empty();
    }
    List<String> names =
        List.copyOf(
            Objects.requireNonNull(succeeded.getFirst().script()).summary().latest().keySet());
    return Optional.of(
        StateExplanation.of(
            ReasonCode.SEARCH_METRIC_MISSING,
            goal().metric(),
            names.isEmpty() ? "-" : Words.some(names, SHOWN_NAMES)));
  }

  private SearchGoal goal() {
    return Objects.requireNonNull(search.spec().goal());
  }

  private boolean is(SearchTrial trial, RunState state) {
    return has(trial, run -> run.state() == state);
  }

  private boolean has(SearchTrial trial, Predicate<Run> condition) {
    return registry.find(trial.runId()).filter(condition).isPresent();
  }
}
