package io.trainyard.engine.train;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.folds.FoldProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a training between two steps, which a checkpoint stores. With folds, each array has
 * the values of one fold after the other. Thread-safe as long as nobody changes the arrays, which
 * are not copied.
 *
 * @param network the parameters and the optimizer's state
 * @param bestParameters the best epoch's parameters; null unless they are to become the model
 * @param folds the state of the folds; null for one network, or if only their networks are known
 */
public record TrainingSnapshot(
    NetworkState network,
    TrainingProgress progress,
    @Nullable FloatArray bestParameters,
    @Nullable Folds folds) {
  /**
   * The state of the folds, apart from their networks.
   *
   * @param predictions the out-of-fold predictions of one fold after the other
   */
  public record Folds(List<FoldProgress> progress, FloatArray predictions) {
    public Folds {
      progress = List.copyOf(progress);
    }
  }

  public TrainingSnapshot {
    if (network.iteration() != progress.iteration() || network.epoch() != progress.epochsDone()) {
      throw new IllegalArgumentException(
          "a network after iteration "
              + network.iteration()
              + " is not at "
              + progress.iteration());
    }
    // Each fold has a best epoch of its own.
    if (bestParameters != null && folds == null && progress.best().isEmpty()) {
      throw new IllegalArgumentException("the best network belongs to no epoch");
    }
  }

  public static TrainingSnapshot of(
      FloatArray parameters, FloatArray optimizerState, TrainingProgress progress) {
    int iteration = Math.toIntExact(progress.iteration());
    return new TrainingSnapshot(
        new NetworkState(parameters, optimizerState, iteration, progress.epochsDone()),
        progress,
        null,
        null);
  }

  public TrainingSnapshot with(@Nullable FloatArray best, @Nullable Folds newFolds) {
    return new TrainingSnapshot(network, progress, best, newFolds);
  }

  /**
   * Returns the state with which a new run continues this one with its own hyperparameters. Its
   * epochs must still beat the best network so far.
   */
  public TrainingSnapshot forNewTraining() {
    return bestParameters == null && progress.epoch().iterations() == 0
        ? ofTrainedNetwork(network, network.epoch())
        : new TrainingSnapshot(network, progress.forNewTraining(), bestParameters, folds);
  }

  /**
   * Returns the state with which a new training continues a finished network. The counts of epochs
   * and iterations continue.
   *
   * @param keptEpoch the epoch after which the network had its parameters; 0 if it is untrained
   */
  public static TrainingSnapshot ofTrainedNetwork(NetworkState network, int keptEpoch) {
    return new TrainingSnapshot(
        network,
        TrainingProgress.atEndOfEpoch(
            network.epoch(), network.iteration(), keptEpoch == 0 ? null : keptEpoch),
        null,
        null);
  }
}
