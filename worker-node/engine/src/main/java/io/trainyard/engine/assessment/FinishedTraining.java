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
 * @param known what the network need not answer again
 * @param step called after each batch; it may throw to end the assessment
 */
public record FinishedTraining(
    TrainedModel model,
    TrainingJob job,
    List<HeldOutPrediction> heldOut,
    TrainingPredictions known,
    DatasetLabels labels,
    Runnable step) {

  /** Learning an item takes three passes through the network; a twentieth of those is allowed. */
  private static final double PASSES_PER_LEARNED_ITEM = 3 / 20.0;

  /** So many multiplications take too little time to notice, however short the run was. */
  private static final double FREE_WORK = 1e9;

  public FinishedTraining(
      TrainedModel model, TrainingJob job, List<HeldOutPrediction> heldOut, Runnable step) {
    this(model, job, heldOut, TrainingPredictions.NONE, new DatasetLabels(job, 0), step);
  }

  ModelProvenance provenance() {
    return model.provenance();
  }

  Scorer judge() {
    return job.layout().target().judge(provenance().labels(), provenance().calibration());
  }

  boolean hasFolds() {
    return model.networks().size() > 1;
  }

  long learnedItems() {
    return job.trainedSplits().stream().mapToLong(split -> job.split(split).items()).sum();
  }

  boolean isConfirmed(ItemPosition position) {
    return job.groups().isConfirmed(position.split(), position.index());
  }

  int groupOf(ItemPosition position) {
    return job.groups().groupOf(position.split(), position.index());
  }

  /** How often one item may go through one network. */
  long passes() {
    return passes(job, provenance().epochs(), model.networks().size());
  }

  static long passes(TrainingJob job, int epochs, int networks) {
    double learned = (double) job.training().items() * epochs * networks;
    return (long)
        Math.max(PASSES_PER_LEARNED_ITEM * learned, FREE_WORK / job.layout().parameterCount());
  }

  /**
   * How many numbers a search for neighbours may compare; that is ten times slower than a network.
   */
  long comparisons() {
    return passes() * job.layout().parameterCount() / 10;
  }
}
