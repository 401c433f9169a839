package io.trainyard.engine.train;

import io.trainyard.contract.score.Score;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the network that the user keeps if the training diverges. It has the parameters with
 * the best validation score or, before the first validation, the latest ones with a normal loss.
 * They are always finite. Not thread-safe.
 */
final class FallbackNetwork implements AutoCloseable {
  /** A copy costs less than one iteration, so this interval makes its cost negligible. */
  private static final int ITERATIONS_BETWEEN_COPIES = 200;

  /** A larger optimizer state (over 16 MB) is not copied, because the training needs the memory. */
  private static final int MAX_OPTIMIZER_STATE_FLOATS = 4_000_000;

  private final TrainableNetwork network;
  private final ExplosionDetector explosion;
  private @Nullable FloatArray parameters;
  private @Nullable FloatArray optimizerState;
  private boolean borrowed;
  private boolean batchSeen;
  private @Nullable Score score;
  private long iteration;
  private long lastOfferIteration;

  FallbackNetwork(TrainableNetwork network, ExplosionDetector explosion) {
    this.network = network;
    this.explosion = explosion;
  }

  /**
   * Drops resumed parameters without a validation score if their first batch has a bad loss, which
   * is the only evidence about them.
   */
  void batchDone(double loss) {
    if (!batchSeen && score == null && !(Double.isFinite(loss) && explosion.isCalm())) {
      close();
    }
    batchSeen = true;
  }

  void roundDone(long currentIteration) {
    if (currentIteration - lastOfferIteration >= ITERATIONS_BETWEEN_COPIES) {
      offer(currentIteration, Optional.empty());
    }
  }

  /** Copies the network if it is better than the current copy. */
  void offer(long currentIteration, Optional<EvaluationResult> validation) {
    lastOfferIteration = currentIteration;
    if (currentIteration == 0 || !isBetter(validation)) {
      return;
    }
    NetworkState live = network.liveState();
    if (live.parameters().isFinite()) {
      close();
      keep(
          currentIteration,
          validation.map(EvaluationResult::score).orElse(null),
          live.parameters().copy(),
          false);
      optimizerState =
          canCopyOptimizerState() && live.optimizerState().isFinite()
              ? live.optimizerState().copy()
              : null;
    }
  }

  boolean canCopyOptimizerState() {
    return network.liveState().optimizerState().length() <= MAX_OPTIMIZER_STATE_FLOATS;
  }

  /** Shares the copy that early stopping has made of the best epoch, which saves memory. */
  void borrow(long copyIteration, BestEpoch best, FloatArray copy) {
    if (!explosion.isFarAboveBaseline(best.loss())
        && (score == null || best.score().isBetterThan(score))) {
      close();
      keep(copyIteration, best.score(), copy, true);
    }
  }

  private boolean isBetter(Optional<EvaluationResult> validation) {
    if (score != null) {
      return validation.isPresent() && validation.get().score().isBetterThan(score);
    }
    return explosion.isCalm()
        && validation.filter(result -> explosion.isFarAboveBaseline(result.loss())).isEmpty();
  }

  private void keep(
      long copyIteration, @Nullable Score copyScore, FloatArray copy, boolean isBorrowed) {
    iteration = copyIteration;
    score = copyScore;
    parameters = copy;
    borrowed = isBorrowed;
  }

  /**
   * Returns the fallback as a state from which a new training can continue. An optimizer state that
   * was not copied is zero. Adam's first steps are then up to 6.6 times the learning rate, because
   * its bias correction works only at low iteration counts.
   */
  Optional<TrainingOutcome.KeptNetwork> afterDivergence(
      ProgressTracker tracker, long divergedIteration, double loss) {
    if (parameters == null) {
      return Optional.empty();
    }
    TrainingProgress end = tracker.afterDivergence(divergedIteration, loss, iteration);
    FloatArray stateCopy =
        optimizerState == null
            ? FloatArray.zeros(network.liveState().optimizerState().length())
            : optimizerState.copy();
    return Optional.of(
        new TrainingOutcome.KeptNetwork(
            TrainingSnapshot.of(parameters.copy(), stateCopy, end), iteration));
  }

  @Override
  public void close() {
    if (parameters != null && !borrowed) {
      parameters.release();
    }
    parameters = null;
    optimizerState = null;
  }
}
