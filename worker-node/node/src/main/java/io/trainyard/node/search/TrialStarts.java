package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.Search.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** Chooses the trials that start or continue on free workers. */
final class TrialStarts {
  private TrialStarts() {}

  /**
   * Returns the events to append now. Each search gets at most one free worker at a time, and the
   * search with the fewest trials on workers comes first.
   *
   * @param free how many workers are free for trials
   * @param pending whether an event of a run is still on its way to the journal
   */
  static List<RunEvent> events(RunRegistry registry, IntSupplier free, Predicate<String> pending) {
    List<RunEvent> wanted =
        registry.searches().active().stream()
            .sorted(Comparator.comparingLong(search -> countOnWorkers(registry, search)))
            .flatMap(search -> next(registry, search).stream())
            .toList();
    return wanted.isEmpty()
        ? List.of()
        : wanted.stream()
            .limit(Math.max(0, free.getAsInt()))
            .filter(event -> !pending.test(event.runId()))
            .toList();
  }

  private static long countOnWorkers(RunRegistry registry, Search search) {
    return registry
        .trialRuns(search)
        .filter(run -> registry.dispatched().contains(run.id()))
        .count();
  }

  /** Trials that have begun go on before new ones start. */
  private static Optional<RunEvent> next(RunRegistry registry, Search search) {
    if (search.phase() != Phase.RUNNING && search.phase() != Phase.FINISHING) {
      return Optional.empty();
    }
    return registry
        .trialRuns(search)
        .filter(run -> run.phase() instanceof RunPhase.Paused && run.isPausedBySearch())
        .findFirst()
        .<RunEvent>map(run -> new ResumeRequested(run.id(), "a worker is free"))
        .or(() -> search.hasNextTrial() ? Optional.of(submit(search)) : Optional.empty());
  }

  /** Every master submits the same trial, and only the first event of a run id counts. */
  private static Submitted submit(Search search) {
    int number = search.nextNumber();
    return new Submitted(
        RunIds.ofKey("trial " + number + " of search " + search.id()),
        search.nextRun(),
        search.submission().requestHash(),
        null,
        null,
        search.spec().priority(),
        new Trial(search.id(), number));
  }
}
