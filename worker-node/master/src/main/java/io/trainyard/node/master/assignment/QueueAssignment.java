package io.trainyard.node.master.assignment;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.choice.ClusterThreads;
import io.trainyard.node.config.JoinedWorkers;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Assigns queued runs to workers. A pure function of the run registry and the heartbeats. */
final class QueueAssignment {
  private static final Set<Attempt.Outcome> FAILED_OUTCOMES =
      EnumSet.of(Attempt.Outcome.EXPIRED, Attempt.Outcome.LOST, Attempt.Outcome.FAILED);

  private QueueAssignment() {}

  /** Only a script with ranks can have more than one worker. */
  record PlannedAttempt(Run run, int attempt, List<Heartbeat.OfWorker> workers, String datasetId) {
    Heartbeat.OfWorker worker() {
      return workers.getFirst();
    }

    AttemptOpened event() {
      List<RankPlace> places = workers.stream().map(ScriptPlaces::placeOf).toList();
      return new AttemptOpened(
          run.id(),
          attempt,
          worker().owner().workerId(),
          datasetId,
          run.ranks().isPresent() ? places : null);
    }
  }

  /**
   * Assigns the queued runs, in the order of the queue, to free slots.
   *
   * @param workers live workers whose heartbeats show their current free slots
   * @param lookedUp whether a run waits only for a look-up. It keeps a slot meanwhile, or it would
   *     lose its turn
   * @param ready the dataset of a run that may start now; empty if the run must wait
   * @param pending the event for a run that is still on its way to the journal
   */
  static List<PlannedAttempt> plan(
      RunRegistry registry,
      List<Heartbeat.OfWorker> workers,
      Predicate<Run> lookedUp,
      Function<Run, Optional<String>> ready,
      Function<String, Optional<JournalEvent>> pending) {
    Map<String, Integer> free = freeSlots(registry, workers);
    if (free.values().stream().noneMatch(slots -> slots > 0)) {
      return List.of();
    }
    ScriptPlaces scripts = new ScriptPlaces(registry, workers);
    List<String> undecided = new ArrayList<>();
    for (String runId : registry.queuedIds()) {
      Optional<JournalEvent> event = pending.apply(runId);
      if (event.isEmpty()) {
        undecided.add(runId);
      } else if (event.get() instanceof JournalEvent.AttemptOpened opened) {
        for (String worker : workersOf(opened)) {
          free.merge(worker, -1, Integer::sum);
          scripts.take(worker, registry.find(runId).orElseThrow());
        }
      }
    }
    List<PlannedAttempt> attempts = new ArrayList<>();
    int kept = 0;
    for (String runId : undecided) {
      Run run = registry.find(runId).orElseThrow();
      List<Heartbeat.OfWorker> idle =
          workers.stream().filter(w -> free.getOrDefault(w.owner().workerId(), 0) > 0).toList();
      if (free.values().stream().mapToInt(slots -> Math.max(0, slots)).sum() <= kept) {
        break;
      }
      if (lookedUp.test(run)) {
        kept++;
        continue;
      }
      String dataset = ready.apply(run).orElse(null);
      if (dataset != null && scripts.countFitting(idle, run) >= run.neededWorkers()) {
        List<Heartbeat.OfWorker> chosen = take(run, workers, free, scripts);
        attempts.add(new PlannedAttempt(run, run.attemptNumber() + 1, chosen, dataset));
      } else if (dataset != null) {
        scripts.keepFor(run).forEach(worker -> free.put(worker.owner().workerId(), 0));
      }
    }
    return attempts;
  }

  private static List<String> workersOf(AttemptOpened opened) {
    List<RankPlace> places = opened.places();
    return places == null
        ? List.of(opened.worker())
        : places.stream().map(RankPlace::worker).toList();
  }

  /** Takes one worker after the other, so that each prefers a computer without the earlier ones. */
  private static List<Heartbeat.OfWorker> take(
      Run run, List<Heartbeat.OfWorker> workers, Map<String, Integer> free, ScriptPlaces scripts) {
    List<Heartbeat.OfWorker> chosen = new ArrayList<>();
    while (chosen.size() < run.neededWorkers()) {
      Heartbeat.OfWorker worker =
          workers.stream()
              .filter(it -> free.getOrDefault(it.owner().workerId(), 0) > 0)
              .filter(it -> !chosen.contains(it) && scripts.fits(it, run))
              .min(workerPreference(run, busySlots(workers, free)))
              .orElseThrow();
      chosen.add(worker);
      free.merge(worker.owner().workerId(), -1, Integer::sum);
      scripts.take(worker.owner().workerId(), run);
    }
    return chosen;
  }

  /**
   * Prefers any other worker to the one on which the last attempt failed. Next it prefers an idle
   * computer, and among these the one with the data, which starts at once; faster ones get larger
   * shards anyway. Last, it prefers the most free threads.
   */
  private static Comparator<Heartbeat.OfWorker> workerPreference(
      Run run, Map<String, Integer> busy) {
    String lastWorker = failedWorker(run).orElse("");
    return Comparator.<Heartbeat.OfWorker, Boolean>comparing(
            w -> w.owner().workerId().equals(lastWorker))
        .thenComparing(w -> runsBeside(w, busy) > 0)
        .thenComparing(w -> runsBeside(w, busy) == 0 && JoinedWorkers.include(w))
        .thenComparingDouble(w -> (runsBeside(w, busy) + 1.0) / ClusterThreads.limit(w))
        .thenComparing(w -> JoinedWorkers.include(w))
        .thenComparing(w -> w.owner().workerId());
  }

  private static Optional<String> failedWorker(Run run) {
    return run.lastAttempt()
        .filter(last -> FAILED_OUTCOMES.contains(last.outcome()))
        .flatMap(last ->
            last.workers().size() == 1
                ? Optional.of(last.worker())
                : Optional.ofNullable(run.resumed()).map(Resumption::lostWorker));
  }

  private static Map<String, Integer> busySlots(
      List<Heartbeat.OfWorker> workers, Map<String, Integer> free) {
    Map<String, Integer> busy = new HashMap<>();
    workers.forEach(w ->
        busy.merge(
            ClusterThreads.sharers(w),
            w.slots() - free.getOrDefault(w.owner().workerId(), 0),
            Integer::sum));
    return busy;
  }

  private static int runsBeside(Heartbeat.OfWorker worker, Map<String, Integer> busy) {
    return busy.getOrDefault(ClusterThreads.sharers(worker), 0);
  }

  /** Returns the free slots of the heartbeats, minus the attempts that were opened since. */
  static Map<String, Integer> freeSlots(RunRegistry registry, List<Heartbeat.OfWorker> workers) {
    Map<String, Integer> free = unassignedSlots(registry, workers);
    for (Heartbeat.OfWorker worker : workers) {
      free.computeIfPresent(
          worker.owner().workerId(), (id, slots) -> Math.min(worker.freeSlots(), slots));
    }
    return free;
  }

  /** Returns the slots of each worker, minus the attempts that the registry shows on them. */
  static Map<String, Integer> unassignedSlots(
      RunRegistry registry, List<Heartbeat.OfWorker> workers) {
    Map<String, Integer> taken = new HashMap<>();
    registry
        .dispatchedRuns()
        .flatMap(run -> workersOf(run).stream())
        .forEach(worker -> taken.merge(worker, 1, Integer::sum));
    Map<String, Integer> free = new HashMap<>();
    for (Heartbeat.OfWorker worker : workers) {
      String id = worker.owner().workerId();
      boolean current =
          registry.incarnation(id).orElse(-1) == worker.owner().incarnation()
              && !worker.partitions().isEmpty()
              && !worker.withoutJournal();
      int slots = worker.slots() - taken.getOrDefault(id, 0);
      free.put(id, current ? slots : 0);
    }
    return free;
  }

  /** For a run with an open or owned attempt. */
  static List<String> workersOf(Run run) {
    return run.lastAttempt().orElseThrow().workers();
  }
}
