package io.trainyard.engine.train;

import io.trainyard.contract.score.Score;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that remain if a training diverges: those with the best validation score, or,
 * while none has a score, the latest with a calm loss. They are always finite. Not thread-safe.
 */
final class FallbackNetwork implements AutoCloseable {
  /** A copy takes less time than one iteration. */
  private static final int ITERATIONS_BETWEEN_COPIES = 200;

  /** 16 MB, which stay in the heap. A larger network needs its memory for learning. */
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

  /** The loss of the first batch is the only evidence for resumed parameters without a score. */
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

  /** Copies the network if it is better than the kept one. */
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

  /** Uses the copy of a training that keeps its best network anyway, which saves memory. */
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
   * A copy for a training that has diverged. Moments that were not kept are zero; Adam's first
   * steps are then up to 6.6 times the rate, because it corrects for empty moments only at low
   * iteration counts.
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
