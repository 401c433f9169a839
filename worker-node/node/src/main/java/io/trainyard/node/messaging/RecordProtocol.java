package io.trainyard.node.messaging;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.telemetry.Task;

/**
 * Determines the lowest protocol version whose nodes understand a record. Nodes of version 1 ignore
 * additional hyperparameters and the trials of searches, so they would train the wrong network.
 * Workers before version 3 would misread labels that are stored as floats or tags, and store models
 * without the derived inputs of their columns. They know neither trees nor folds that train on the
 * test items. Nodes before version 4 would take a script for an MLP.
 */
final class RecordProtocol {
  private static final int WITH_SEARCHES = 2;
  private static final int WITH_NEWER_DATASETS = 3;

  private static final int WITH_SCRIPTS = 4;

  private RecordProtocol() {}

  static int of(Object value) {
    if (isOfScript(value)) {
      return WITH_SCRIPTS;
    }
    if (value instanceof Task task
        && (task.spec().labelKind() != null
            || task.spec().newerDataset() != null
            || task.spec().hyperparameters().trees())) {
      return WITH_NEWER_DATASETS;
    }
    boolean newer =
        (value instanceof Submitted event
                && (event.trial() != null || hasAdditional(event.spec().hyperparameters())))
            || (value instanceof Imported imported
                && hasAdditional(imported.run().view().hyperparameters()))
            || (value instanceof Task task && hasAdditional(task.spec().hyperparameters()));
    return newer ? WITH_SEARCHES : RecordCodec.PROTOCOL;
  }

  private static boolean hasAdditional(Hyperparameters hyperparameters) {
    return !hyperparameters.additional().isEmpty();
  }

  private static boolean isOfScript(Object value) {
    return value instanceof ScriptEvent
        || (value instanceof Submitted event && event.spec().script() != null)
        || (value instanceof Imported imported && imported.run().view().script() != null)
        || (value instanceof Task task && task.spec().script() != null);
  }
}
