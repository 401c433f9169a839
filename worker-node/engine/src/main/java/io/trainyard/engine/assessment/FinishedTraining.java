package io.trainyard.engine.assessment;

import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;

/**
 * The input of an assessment: a model, its data, and the budget of work. Work is counted and never
 * timed, so that the same training gives the same model file.
 *
 * @param job provides the items as the networks receive them
 * @param knownPredictions the predictions for training items that need not be computed again
 * @param cancelCheck is called after each batch, and may throw to stop the assessment
 */
public record FinishedTraining(
    TrainedModel model,
    TrainingJob job,
    List<HeldOutPrediction> heldOut,
    KnownPredictions knownPredictions,
    DatasetLabels labels,
    Runnable cancelCheck) {

  /**
   * Training on an item costs three forward passes, and the assessment may add a twentieth of that.
   */
  private static final double PASSES_PER_TRAINED_ITEM = 3 / 20.0;

  /** This many multiplications take no noticeable time, so they are allowed after any run. */
  private static final double FREE_MULTIPLICATIONS = 1e9;

  public ModelProvenance provenance() {
    return model.provenance();
  }

  Scorer scorer() {
    return job.layout().itemTarget().scorer(provenance().labels(), provenance().calibration());
  }

  boolean hasFolds() {
    return model.networks().size() > 1;
  }

  public long trainedItemCount() {
    return job.trainedSplits().stream().mapToLong(split -> job.split(split).items()).sum();
  }

  boolean isConfirmed(ItemPosition position) {
    return job.groups().isConfirmed(position.split(), position.index());
  }

  public int groupOf(ItemPosition position) {
    return job.groups().groupOf(position.split(), position.index());
  }

  /** Returns how many forward passes of one item through one network the assessment may use. */
  long forwardPassBudget() {
    return forwardPassBudget(job, provenance().epochs(), model.networks().size());
  }

  static long forwardPassBudget(TrainingJob job, int epochs, int networks) {
    double trainedItems = (double) job.training().items() * epochs * networks;
    return (long)
        Math.max(
            PASSES_PER_TRAINED_ITEM * trainedItems,
            FREE_MULTIPLICATIONS / job.layout().parameterCount());
  }

  /**
   * Returns how many features a search for neighbours may compare. Comparing one is ten times
   * slower than a multiplication in a network.
   */
  long distanceBudget() {
    return forwardPassBudget() * job.layout().parameterCount() / 10;
  }
}
