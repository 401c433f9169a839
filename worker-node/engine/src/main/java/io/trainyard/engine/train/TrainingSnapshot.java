package io.trainyard.engine.train;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.folds.FoldProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a training between two steps. Thread-safe as long as nobody changes the arrays, which
 * are not copied. With folds, each array has the numbers of one fold after the other.
 *
 * @param network parameters and the optimizer's moments
 * @param bestParameters after the best epoch; null unless they are to become the model
 * @param folds null for one network, and if only the networks of the folds are known
 */
public record TrainingSnapshot(
    NetworkState network,
    TrainingProgress progress,
    @Nullable FloatArray bestParameters,
    @Nullable Folds folds) {
  /**
   * What the folds of a training have beside their networks.
   *
   * @param answers the held-out answers of one fold after the other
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

  /** The state of a training of one network. */
  public TrainingSnapshot(
      NetworkState network, TrainingProgress progress, @Nullable FloatArray bestParameters) {
    this(network, progress, bestParameters, null);
  }

  /** The state of a training that does not keep its best network. */
  public TrainingSnapshot(NetworkState network, TrainingProgress progress) {
    this(network, progress, null);
  }

  public static TrainingSnapshot of(
      FloatArray parameters, FloatArray optimizerState, TrainingProgress progress) {
    int iteration = Math.toIntExact(progress.iteration());
    return new TrainingSnapshot(
        new NetworkState(parameters, optimizerState, iteration, progress.epochsDone()), progress);
  }

  public TrainingSnapshot with(@Nullable FloatArray best, @Nullable Folds newFolds) {
    return new TrainingSnapshot(network, progress, best, newFolds);
  }

  /**
   * The same position for a training that starts from it with its own hyperparameters. The best
   * network stays the one to beat.
   */
  public TrainingSnapshot forNewTraining() {
    return bestParameters == null && progress.epoch().iterations() == 0
        ? ofTrainedNetwork(network, network.epoch())
        : new TrainingSnapshot(network, progress.forNewTraining(), bestParameters, folds);
  }

  /**
   * The state from which a new training continues another one's network; the counts of epochs and
   * iterations continue.
   *
   * @param keptEpoch after which the network had its parameters; 0 if it is new
   */
  public static TrainingSnapshot ofTrainedNetwork(NetworkState network, int keptEpoch) {
    return new TrainingSnapshot(
        network,
        TrainingProgress.atEndOfEpoch(
            network.epoch(), network.iteration(), keptEpoch == 0 ? null : keptEpoch));
  }
}
