package io.trainyard.node.search;

import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Score;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The trial with the best validation score; of several, the first one. */
record BestTrial(Run run, Score score) {

  /** Returns the best of the trials that have a model; empty if there is none. */
  static Optional<BestTrial> withModel(Search search, RunRegistry registry) {
    return best(search, registry, Run::hasModel);
  }

  /** The best so far, which may still be training; without trials that failed or were stopped. */
  static Optional<BestTrial> soFar(Search search, RunRegistry registry) {
    return best(
        search, registry, run -> !run.hasEnded() || run.phase() instanceof RunPhase.Succeeded);
  }

  private static Optional<BestTrial> best(
      Search search, RunRegistry registry, Predicate<Run> eligible) {
    return search.trials().stream()
        .flatMap(trial -> of(trial, registry, eligible))
        .reduce((first, next) -> next.score().isBetterThan(first.score()) ? next : first);
  }

  private static Stream<BestTrial> of(
      SearchTrial trial, RunRegistry registry, Predicate<Run> eligible) {
    return registry.find(trial.runId()).filter(eligible).stream()
        .flatMap(run -> score(run, trial).stream().map(score -> new BestTrial(run, score)));
  }

  /** Returns the newest validation score of a trial; empty before the first validation. */
  static Optional<Score> score(Run run, SearchTrial trial) {
    return Optional.ofNullable(run.result())
        .map(RunResult::validationScore)
        .or(() -> trial.lastReport().map(SearchTrial.Report::score));
  }
}
