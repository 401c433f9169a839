package io.trainyard.engine.checkpoint;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.TrainingSnapshot;

/**
 * A checkpoint in memory: the state of a training, and the run and model that it belongs to.
 * Thread-safe as long as nobody changes the arrays, which are not copied.
 *
 * @param attempt the attempt of the run that took it, counted from 1
 * @param provenance the model's description at this point, with all steering and the current counts
 */
public record TrainingCheckpoint(
    String runId, int attempt, ModelProvenance provenance, TrainingSnapshot state) {
  public TrainingCheckpoint {
    long parameters = provenance.totalParameterCount();
    int networks = provenance.networkCount();
    TrainingSnapshot.Folds folds = state.folds();
    if (attempt < 1) {
      throw new IllegalArgumentException("attempts count from 1, not " + attempt);
    }
    if (provenance.iterations() != state.progress().iteration()
        || provenance.epochs() != state.progress().epochsDone()) {
      throw new IllegalArgumentException("the provenance and the state have different counts");
    }
    FloatArray best = state.bestParameters();
    if ((best != null && best.length() != parameters)
        || state.network().parameters().length() != parameters
        || state.network().optimizerState().length()
            != (long) networks * provenance.optimizerStateSize()
        || networks != provenance.hyperparameters().folds()
        || (folds != null && folds.progress().size() != networks)) {
      throw new IllegalArgumentException(
          "the state and the provenance describe different networks");
    }
  }

  /**
   * Creates a checkpoint from a copy of a training.
   *
   * @param submitted provenance with the submitted hyperparameters; its counts are ignored
   */
  public static TrainingCheckpoint of(
      String runId, int attempt, ModelProvenance submitted, TrainingSnapshot state) {
    ModelProvenance now =
        submitted.withProgress(
            state.progress().effectiveHyperparameters(submitted.hyperparameters()),
            state.progress().epochsDone(),
            Math.toIntExact(state.progress().iteration()));
    Double margin = state.progress().validation().map(EvaluationResult::margin).orElse(null);
    return new TrainingCheckpoint(
        runId, attempt, now.withMargin(margin).withNetworks(now.hyperparameters().folds()), state);
  }

  public long iteration() {
    return state.progress().iteration();
  }

  /**
   * Checks that a run can resume from this checkpoint.
   *
   * @param submitted provenance with the submitted hyperparameters; its counts are ignored
   * @throws InvalidCheckpointException if it belongs to another run, dataset or network
   */
  public void checkFits(String run, ModelProvenance submitted) {
    Hyperparameters wanted = submitted.hyperparameters();
    Hyperparameters stored = provenance.hyperparameters();
    if (!runId.equals(run)) {
      throw new InvalidCheckpointException("belongs to another run");
    }
    if (!provenance.datasetId().equals(submitted.datasetId())
        || !provenance.layout().equals(submitted.layout())
        || provenance.optimizerStateSize() != submitted.optimizerStateSize()
        || wanted.batchSize() != stored.batchSize()
        || wanted.seed() != stored.seed()) {
      throw new InvalidCheckpointException(
          "belongs to another dataset, network, optimizer, batch size or seed than the run");
    }
    if (wanted.folds() != stored.folds()) {
      throw new InvalidCheckpointException("has another number of folds than the run");
    }
  }
}
