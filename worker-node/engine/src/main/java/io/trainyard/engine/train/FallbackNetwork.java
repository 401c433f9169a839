package io.trainyard.engine.train;

import io.trainyard.contract.score.Score;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.LearningNetwork;
import io.trainyard.engine.model.NetworkState;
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

  private final LearningNetwork network;
  private final ExplosionDetector explosion;
  private @Nullable FloatArray parameters;
  private boolean borrowed;
  private @Nullable Score score;
  private long iteration;
  private long lastOffer;

  FallbackNetwork(LearningNetwork network, ExplosionDetector explosion) {
    this.network = network;
    this.explosion = explosion;
  }

  void roundDone(long now) {
    if (now - lastOffer >= ITERATIONS_BETWEEN_COPIES) {
      offer(now, Optional.empty());
    }
  }

  /** Copies the network if it is better than the kept one. */
  void offer(long now, Optional<EvaluationResult> validation) {
    lastOffer = now;
    FloatArray live = network.liveState().parameters();
    if (now > 0 && isBetter(validation) && live.isFinite()) {
      close();
      keep(now, validation.map(EvaluationResult::score).orElse(null), live.copy(), false);
    }
  }

  /** Uses the copy of a training that keeps its best network anyway, which saves memory. */
  void borrow(long after, BestEpoch best, FloatArray copy) {
    if (!explosion.isFarAboveGuessing(best.loss())
        && (score == null || !score.isBetterThan(best.score()))) {
      close();
      keep(after, best.score(), copy, true);
    }
  }

  private boolean isBetter(Optional<EvaluationResult> validation) {
    if (score != null) {
      return validation.isPresent() && validation.get().score().isBetterThan(score);
    }
    return explosion.isCalm()
        && validation.filter(result -> explosion.isFarAboveGuessing(result.loss())).isEmpty();
  }

  private void keep(long after, @Nullable Score itsScore, FloatArray copy, boolean isBorrowed) {
    iteration = after;
    score = itsScore;
    parameters = copy;
    borrowed = isBorrowed;
  }

  /**
   * A copy with the counts of the diverged training, so that it becomes the newest checkpoint. The
   * optimizer starts again, because its moments belong to the diverged network.
   */
  Optional<TrainingOutcome.KeptNetwork> asStateAfter(TrainingProgress end) {
    if (parameters == null) {
      return Optional.empty();
    }
    FloatArray moments = FloatArray.zeros(network.liveState().updater().length());
    NetworkState state =
        new NetworkState(
            parameters.copy(), moments, Math.toIntExact(end.iteration()), end.epochsDone());
    return Optional.of(
        new TrainingOutcome.KeptNetwork(new TrainingSnapshot(state, end), iteration));
  }

  @Override
  public void close() {
    if (parameters != null && !borrowed) {
      parameters.release();
    }
    parameters = null;
  }
}
