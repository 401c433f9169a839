package io.trainyard.engine.assessment;

import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;

/**
 * What is assessed: a model with the data that it learned from, and the work that may be spent on
 * it. Work is counted, never timed, so that the same training gives the same model file.
 *
 * @param job has the items as the networks receive them
 * @param knownPredictions what the network need not answer again
 * @param cancelCheck called after each batch; it may throw to end the assessment
 */
public record FinishedTraining(
    TrainedModel model,
    TrainingJob job,
    List<HeldOutPrediction> heldOut,
    TrainingPredictions knownPredictions,
    DatasetLabels labels,
    Runnable cancelCheck) {

  /** Learning an item takes three passes through the network; a twentieth of those is allowed. */
  private static final double PASSES_PER_TRAINED_ITEM = 3 / 20.0;

  /** So many multiplications take too little time to notice, however short the run was. */
  private static final double FREE_MULTIPLICATIONS = 1e9;

  public FinishedTraining(
      TrainedModel model, TrainingJob job, List<HeldOutPrediction> heldOut, Runnable cancelCheck) {
    this(model, job, heldOut, TrainingPredictions.NONE, new DatasetLabels(job, 0), cancelCheck);
  }

  ModelProvenance provenance() {
    return model.provenance();
  }

  Scorer scorer() {
    return job.layout().target().scorer(provenance().labels(), provenance().calibration());
  }

  boolean hasFolds() {
    return model.networks().size() > 1;
  }

  long trainedItemCount() {
    return job.trainedSplits().stream().mapToLong(split -> job.split(split).items()).sum();
  }

  boolean isConfirmed(ItemPosition position) {
    return job.groups().isConfirmed(position.split(), position.index());
  }

  int groupOf(ItemPosition position) {
    return job.groups().groupOf(position.split(), position.index());
  }

  /** How often one item may go through one network. */
  long forwardPassBudget() {
    return forwardPassBudget(job, provenance().epochs(), model.networks().size());
  }

  static long forwardPassBudget(TrainingJob job, int epochs, int networks) {
    double trainedItems = (double) job.training().items() * epochs * networks;
    return (long)
        Math.max(PASSES_PER_TRAINED_ITEM * trainedItems, FREE_MULTIPLICATIONS / job.layout().parameterCount());
  }

  /**
   * How many numbers a search for neighbours may compare; that is ten times slower than a network.
   */
  long distanceBudget() {
    return forwardPassBudget() * job.layout().parameterCount() / 10;
  }
}
