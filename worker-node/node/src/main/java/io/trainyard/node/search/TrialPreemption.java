package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunPhase.Intent;
import io.trainyard.node.run.RunRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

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
    Iterator<Run> trials =
        dispatched.stream()
            .filter(run -> run.submission().trial() != null && isWanted(run))
            .sorted(
                Comparator.comparingInt(Run::priority)
                    .thenComparing(Run::submittedOffset, Comparator.reverseOrder()))
            .iterator();
    List<RunEvent> events = new ArrayList<>();
    for (Run run : waiting.stream().skip(unassigned + stopping).toList()) {
      if (trials.hasNext()) {
        Run trial = trials.next();
        if (trial.priority() <= run.priority()) {
          events.add(new PauseRequested(trial.id(), "makes room for run " + run.id()));
        }
      }
    }
    return events;
  }

  private static boolean isWanted(Run run) {
    return !(run.phase() instanceof RunPhase.Owned owned) || owned.intent() == Intent.RUN;
  }
}
