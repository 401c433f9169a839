package io.trainyard.node.master;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.node.choice.TrainingData;
import org.jspecify.annotations.Nullable;

/**
 * A run to submit, without its id.
 *
 * @param datasetName the name of its dataset, if known; the spec can contain an id instead
 * @param parent the run that it is derived from
 * @param startFrom the checkpoint to start from; null for a new network
 * @param priority null means 0
 */
record NewRun(
    RunSpec spec,
    String datasetName,
    @Nullable Lineage parent,
    @Nullable Checkpoint startFrom,
    @Nullable Integer priority) {

  static NewRun of(RunSpec spec, @Nullable Integer priority) {
    return new NewRun(spec, spec.dataset(), null, null, priority);
  }

  NewRun on(TrainingData data) {
    return new NewRun(data.noteIn(spec), data.view().name(), parent, startFrom, priority);
  }
}
