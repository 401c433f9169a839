package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.Search.Phase;
import io.trainyard.node.search.SearchPlan.Capacity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the trials that start or continue on free workers. */
final class TrialStarts {
  private TrialStarts() {}

  /**
   * Returns the events to append now. Each search gets at most one free worker at a time. People
   * take turns as in the queue, and among one person's searches, that with the fewest trials on
   * workers comes first. If the runs of others leave no worker free, a person's next trial waits in
   * the queue for its turn.
   *
   * @param pending whether an event of a run is still on its way to the journal
   */
  static List<RunEvent> events(RunRegistry registry, Capacity capacity, Predicate<String> pending) {
    List<Search> ready =
        registry.searches().active().stream()
            .filter(search -> next(registry, search).isPresent())
            .sorted(byTurn(registry))
            .toList();
    int free = ready.isEmpty() ? 0 : capacity.free().getAsInt();
    Set<String> served = new HashSet<>();
    List<RunEvent> events = new ArrayList<>();
    for (Search search : ready) {
      String person = search.person();
      boolean first = served.add(person) && !registry.queued().hasRunOf(person);
      if (free-- > 0
          || (first && capacity.waiting().stream().anyMatch(run -> !run.person().equals(person)))) {
        next(registry, search).filter(event -> !pending.test(event.runId())).ifPresent(events::add);
      }
    }
    return events;
  }

  private static Comparator<Search> byTurn(RunRegistry registry) {
    Map<String, Long> slots = registry.countOnWorkers();
    return Comparator.<Search>comparingLong(search -> slots.getOrDefault(search.person(), 0L))
        .thenComparingLong(search -> registry.queued().lastTurn(search.person()))
        .thenComparingLong(search -> countOnWorkers(registry, search));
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
        new Trial(search.id(), number),
        null);
  }
}
