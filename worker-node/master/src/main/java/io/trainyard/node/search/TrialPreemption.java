package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunPhase.Intent;
import io.trainyard.node.run.RunQueue;
import io.trainyard.node.run.RunRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Pauses trials for users' runs that wait for a worker: one trial for each run. */
final class TrialPreemption {
  private TrialPreemption() {}

  /**
   * Returns the pauses to request now.
   *
   * @param waiting users' runs that could start if there was a slot, in the order of the queue
   * @param unassigned slots without a run, which these runs get first
   */
  static List<RunEvent> events(RunRegistry registry, List<Run> waiting, int unassigned) {
    List<Run> dispatched = registry.dispatchedRuns().toList();
    long stopping = dispatched.stream().filter(run -> !isWanted(run)).count();
    List<Run> trials =
        new ArrayList<>(
            dispatched.stream()
                .filter(run -> run.submission().trial() != null && isWanted(run))
                .sorted(
                    Comparator.comparingInt(Run::priority)
                        .thenComparing(Run::submittedOffset, Comparator.reverseOrder()))
                .toList());
    Map<String, Long> slots =
        new HashMap<>(
            dispatched.stream()
                .filter(TrialPreemption::isWanted)
                .collect(Collectors.groupingBy(Run::person, Collectors.counting())));
    List<RunEvent> events = new ArrayList<>();
    long served = unassigned + stopping;
    for (Run run : waiting) {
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
}
