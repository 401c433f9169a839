package io.trainyard.node.search;

import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import java.util.List;

/** Explains the state of a search in a sentence for users. */
final class SearchReasons {
  private SearchReasons() {}

  static String of(Search search, RunRegistry registry) {
    int submitted = search.trials().size();
    int active = countActive(search, registry);
    boolean inFinal =
        new FinalRuns(registry, search).runs().stream().anyMatch(run -> !run.hasEnded());
    if (inFinal
        && (search.phase() == Search.Phase.RUNNING || search.phase() == Search.Phase.FINISHING)) {
      return "the trials have ended; the best one competes with the default run";
    }
    if (search.end() != null || (active == 0 && !search.hasNextTrial() && !inFinal)) {
      return search.phase() == Search.Phase.CANCELLED
          ? "was cancelled after " + count(submitted)
          : submitted == search.settings().size()
              ? (submitted == 1 ? "the trial has ended" : "all " + submitted + " trials have ended")
              : "the time was used up after " + count(submitted);
    }
    return switch (search.phase()) {
      case PAUSED -> "is paused until somebody resumes it";
      case CANCELLED -> "is being cancelled";
      case FINISHING -> "the time is used up; the last trials finish their current epoch";
      case RUNNING -> running(search, registry, submitted - active);
    };
  }

  private static String running(Search search, RunRegistry registry, int ended) {
    List<Run> trials = active(search, registry);
    long learning =
        trials.stream()
            .filter(
                run ->
                    run.phase() instanceof RunPhase.Owned || run.phase() instanceof RunPhase.Open)
            .count();
    String progress =
        ended
            + " of "
            + count(search.settings().size())
            + (ended == 1 ? " has ended" : " have ended");
    return learning == 0
        ? progress + "; waits for a worker that is free and helps no other run"
        : progress + ", " + learning + (learning == 1 ? " is" : " are") + " active";
  }

  private static String count(int trials) {
    return trials + (trials == 1 ? " trial" : " trials");
  }

  static int countActive(Search search, RunRegistry registry) {
    return active(search, registry).size();
  }

  private static List<Run> active(Search search, RunRegistry registry) {
    return registry.trialRuns(search).filter(run -> !run.hasEnded()).toList();
  }
}
