package io.trainyard.node;

import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.blob.DroppedCheckpoints;

/**
 * Finds the checkpoints that a run drops while it trains or as it ends. No later event references
 * one of them: its CheckpointSaved has counted already, and new runs and exports use only what an
 * ended run keeps. So the result is right however far this node is behind the journal. Runs on the
 * journal's thread.
 */
final class DroppedCheckpointFinder implements Journal.Listener {
  private final DroppedCheckpoints dropped;
  private RunRegistry previous = RunRegistry.EMPTY;

  DroppedCheckpointFinder(DroppedCheckpoints dropped) {
    this.dropped = dropped;
  }

  @Override
  public void applied(JournalEntry entry, EventDecision decision, RunRegistry registry) {
    if (entry.event() instanceof RunEvent event) {
      Run before = previous.runs().get(event.runId());
      Run after = registry.runs().get(event.runId());
      if (before != null && after != null && !before.hasEnded()) {
        for (Checkpoint checkpoint : before.checkpoints().kept()) {
          if (!after.checkpoints().kept().contains(checkpoint)) {
            dropped.add(checkpoint.blobId(), entry.appendedAt());
          }
        }
      }
    }
    previous = registry;
  }
}
