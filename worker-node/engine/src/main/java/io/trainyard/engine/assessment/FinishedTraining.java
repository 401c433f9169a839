package io.trainyard.engine.assessment;

import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.HeldOutAnswer;
import io.trainyard.engine.targets.Judge;
import io.trainyard.engine.targets.Position;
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
    List<HeldOutAnswer> heldOut,
    TrainingAnswers known,
    AllLabels labels,
    Runnable step) {

  /** Learning an item takes three passes through the network; a twentieth of those is allowed. */
  private static final double PASSES_PER_LEARNED_ITEM = 3 / 20.0;

  /** So many multiplications take too little time to notice, however short the run was. */
  private static final double FREE_WORK = 1e9;

  public FinishedTraining(
      TrainedModel model, TrainingJob job, List<HeldOutAnswer> heldOut, Runnable step) {
    this(model, job, heldOut, TrainingAnswers.NONE, new AllLabels(job, 0), step);
  }

  ModelProvenance provenance() {
    return model.provenance();
  }

  Judge judge() {
    return job.layout().target().judge(provenance().labels(), provenance().calibration());
  }

  boolean hasFolds() {
    return model.networks().size() > 1;
  }

  long learnedItems() {
    return job.trainedSplits().stream().mapToLong(split -> job.split(split).items()).sum();
  }

  boolean isConfirmed(Position position) {
    return job.groups().isConfirmed(position.split(), position.index());
  }

  int groupOf(Position position) {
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
