package io.trainyard.node.master.maintenance;

import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunBlobIds;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.blob.DroppedCheckpoints;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the checkpoints that a run drops while it trains or as it ends. No later event references
 * one of them: its CheckpointSaved has counted already, and new runs and exports use only what an
 * ended run keeps. So the result is right however far this node is behind the journal. Runs on the
 * journal's thread.
 *
 * <p>A file that a script replaces or removes is dropped too, unless an earlier attempt keeps it,
 * since it may be a checkpoint of every epoch. If it comes back, it is stored again first.
 */
public final class DroppedCheckpointFinder implements Journal.Listener {
  private final DroppedCheckpoints dropped;
  private RunRegistry previous = RunRegistry.EMPTY;

  public DroppedCheckpointFinder(DroppedCheckpoints dropped) {
    this.dropped = dropped;
  }

  @Override
  public void applied(JournalEntry entry, EventDecision decision, RunRegistry registry) {
    if (entry.event() instanceof RunEvent event) {
      Run before = previous.runs().get(event.runId());
      Run after = registry.runs().get(event.runId());
      if (before != null && after != null && changesFiles(event)) {
        Set<String> kept = RunBlobIds.ofScript(after).collect(Collectors.toSet());
        ScriptFile sent = event instanceof ScriptEvent.ScriptUpdated it ? it.file() : null;
        Stream.concat(RunBlobIds.keptFiles(before), Stream.ofNullable(sent))
            .filter(file -> !kept.contains(file.id()))
            .forEach(file -> dropped.add(file.id(), entry.appendedAt()));
      } else if (before != null && after != null && !before.hasEnded()) {
        for (Checkpoint checkpoint : before.checkpoints().kept()) {
          if (!after.checkpoints().kept().contains(checkpoint)) {
            dropped.add(checkpoint.blobId(), entry.appendedAt());
          }
        }
      }
    }
    previous = registry;
  }

  private static boolean changesFiles(RunEvent event) {
    return (event instanceof ScriptEvent.ScriptUpdated updated && updated.file() != null)
        || event instanceof ScriptEvent.ScriptFilesRemoved
        || event instanceof ScriptEvent.ScriptResumed;
  }
}
