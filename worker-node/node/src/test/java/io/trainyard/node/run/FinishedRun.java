package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.OwnerEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import java.util.ArrayList;
import java.util.List;

/**
 * A run that ended in its first attempt, for tests with many old runs.
 *
 * @param checkpoints with their validation accuracies, which a trial also reports to its search
 * @param end Succeeded or Failed
 */
public record FinishedRun(
    Submitted submitted,
    String datasetId,
    Started started,
    List<Checkpoint> checkpoints,
    OwnerEvent end) {
  public FinishedRun {
    checkpoints = List.copyOf(checkpoints);
  }

  /** Everything that the journal contains of the run. */
  public List<JournalEvent> events() {
    String id = submitted.runId();
    Owner owner = started.owner();
    List<JournalEvent> events = new ArrayList<>();
    events.add(submitted);
    events.add(new AttemptOpened(id, 1, owner.workerId(), datasetId, null));
    events.add(new Claimed(id, 1, owner));
    events.add(started);
    for (Checkpoint checkpoint : checkpoints) {
      events.add(new CheckpointSaved(id, 1, owner, checkpoint));
      Double accuracy = checkpoint.validationAccuracy();
      if (submitted.trial() != null && accuracy != null) {
        events.add(
            new TrialReported(id, 1, owner, checkpoint.epoch(), accuracy, 1 - accuracy, null));
      }
    }
    events.add(end);
    return events;
  }
}
