package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunPhase.Intent;
import io.trainyard.node.run.RunQueue;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.Search.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides what a master appends for the searches. A pure function of the run registry and the free
 * workers, so several masters do not disturb each other, and a restarted master continues the
 * searches.
 */
public record SearchPlan(RunRegistry registry, Capacity capacity) {

  /**
   * The workers that trials can use. The numbers are counted only if a decision needs them.
   *
   * @param free slots for trials that start now
   * @param unassigned slots without a run
   * @param waiting users' runs that wait for a slot, in the order of the queue
   */
  public record Capacity(IntSupplier free, IntSupplier unassigned, List<Run> waiting) {
    public Capacity {
      waiting = List.copyOf(waiting);
    }
  }

  /**
   * Returns the events to append now.
   *
   * @param now by the broker's clock
   * @param pending whether an event of a run is still on its way to the journal
   */
  public List<JournalEvent> events(Instant now, Predicate<String> pending) {
    List<JournalEvent> events = new ArrayList<>();
    for (Search search : registry.searches().active()) {
      events.addAll(new TrialControls(registry, search, now).events());
    }
    if (!capacity.waiting().isEmpty()) {
      events.addAll(preemptions());
    }
    events.addAll(starts(pending));
    return events;
  }

  /** Pauses trials for users' runs that wait for a worker: one trial for each run. */
  private List<RunEvent> preemptions() {
    List<Run> dispatched = registry.dispatchedRuns().toList();
    long stopping = dispatched.stream().filter(run -> !isWanted(run)).count();
    List<Run> trials =
        new ArrayList<>(
            dispatched.stream()
                .filter(run -> run.submission().trial() != null && !run.isScript() && isWanted(run))
                .sorted(
                    Comparator.comparingInt(Run::priority)
                        .thenComparing(Run::submittedOffset, Comparator.reverseOrder()))
                .toList());
    Map<String, Long> slots =
        new HashMap<>(
            dispatched.stream()
                .filter(SearchPlan::isWanted)
                .collect(Collectors.groupingBy(Run::person, Collectors.counting())));
    List<RunEvent> events = new ArrayList<>();
    // The waiting runs first get the slots that are unassigned or about to become free.
    long served = capacity.unassigned().getAsInt() + stopping;
    for (Run run : capacity.waiting()) {
      Optional<Run> trial =
          served > 0
              ? Optional.empty()
              : trials.stream().filter(other -> yields(other, run, slots)).findFirst();
      if (trial.isPresent()) {
        trials.remove(trial.get());
        slots.merge(trial.get().person(), -1L, Long::sum);
        events.add(new PauseRequested(trial.get().id(), "makes room for run " + run.id()));
      }
      if (served-- > 0 || trial.isPresent()) {
        slots.merge(run.person(), 1L, Long::sum);
      }
    }
    return events;
  }

  /**
   * Between people, priorities do not count: a trial yields only a slot that is beyond a fair
   * share.
   */
  private static boolean yields(Run trial, Run run, Map<String, Long> slots) {
    if (trial.person().equals(run.person())) {
      return trial.priority() <= run.priority();
    }
    return RunQueue.isUrgent(run)
        || slots.getOrDefault(trial.person(), 0L) > slots.getOrDefault(run.person(), 0L) + 1;
  }

  private static boolean isWanted(Run run) {
    return !(run.phase() instanceof RunPhase.Owned owned) || owned.intent() == Intent.RUN;
  }

  /**
   * Starts or resumes trials on free workers. Each search gets at most one free worker at a time.
   * People take turns as in the queue, and among one person's searches, that with the fewest trials
   * on workers comes first. If the runs of others leave no worker free, a person's next trial waits
   * in the queue for its turn.
   *
   * @param pending whether an event of a run is still on its way to the journal
   */
  private List<RunEvent> starts(Predicate<String> pending) {
    List<Search> ready =
        registry.searches().active().stream()
            .filter(search -> next(search).isPresent())
            .sorted(byTurn())
            .toList();
    int free = ready.isEmpty() ? 0 : capacity.free().getAsInt();
    Set<String> served = new HashSet<>();
    List<RunEvent> events = new ArrayList<>();
    for (Search search : ready) {
      String person = search.person();
      boolean first = served.add(person) && !registry.queued().hasRunOf(person);
      if (free-- > 0
          || (first && capacity.waiting().stream().anyMatch(run -> !run.person().equals(person)))) {
        next(search).filter(event -> !pending.test(event.runId())).ifPresent(events::add);
      }
    }
    return events;
  }

  private Comparator<Search> byTurn() {
    Map<String, Long> slots = registry.countOnWorkers();
    return Comparator.<Search>comparingLong(search -> slots.getOrDefault(search.person(), 0L))
        .thenComparingLong(search -> registry.queued().lastTurn(search.person()))
        .thenComparingLong(this::countOnWorkers);
  }

  private long countOnWorkers(Search search) {
    return registry
        .trialRuns(search)
        .filter(run -> registry.dispatched().contains(run.id()))
        .count();
  }

  /** Paused trials are resumed before new ones start. */
  private Optional<RunEvent> next(Search search) {
    if (search.phase() != Phase.RUNNING && search.phase() != Phase.FINISHING) {
      return Optional.empty();
    }
    // A free worker may not be able to run the script, and then the trials would pile up.
    if (search.isScript()
        && registry.trialRuns(search).anyMatch(run -> run.phase() instanceof RunPhase.Queued)) {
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
