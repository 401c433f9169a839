package io.trainyard.engine.train;

import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.folds.FoldProgress;
import java.util.Objects;

/**
 * Distinguishes an exploded loss from a short spike. An exploded loss stays finite, because the
 * cross-entropy of an item is clipped at about 23. Not thread-safe.
 *
 * <p>Losses are compared with the baseline, the loss of a network that only guesses. The counter
 * {@code highBatches} rises with each batch whose loss is high, and falls with each other batch. A
 * mean would not do, because one item of a rare class with a large weight can dominate it.
 */
public final class ExplosionDetector {
  /**
   * At this distance from the baseline's loss, the true class gets a fiftieth of the probability
   * that guessing gives it.
   */
  private static final double MAX_ABOVE_BASELINE = 4;

  /** A network has converged once its mean loss was below this fraction of the baseline's. */
  private static final double CONVERGED = 0.4;

  /** A network has improved once its mean loss was below this fraction of the baseline's. */
  private static final double IMPROVED = 0.8;

  /**
   * For a converged network, a loss above this fraction of the baseline's is high: huge steps kill
   * all units, and the network guesses again.
   */
  private static final double FORGOTTEN = 0.9;

  /**
   * Single batches of a network that has improved but not converged are often as bad as the
   * baseline. They count as high only once {@code highBatches} has reached this value.
   */
  private static final int ONSET_BATCHES = 3;

  /** Adam's first steps on large pictures cause a spike of about ten iterations. */
  static final int SPIKE_ITERATIONS = 10;

  private static final int EXPLOSION_ITERATIONS = 30;

  /** After a spike, a network can stay at the baseline for 80 iterations and then train well. */
  private static final int RECOVERY_ITERATIONS = 200;

  /**
   * At lower rates, a loss near the baseline's may just as well mean that the data has no signal.
   */
  private static final double HIGH_LEARNING_RATE = 0.1;

  private static final double NEAR_BASELINE = 0.02;

  private final double baselineLoss;
  private double recentMean;
  private boolean converged;
  private boolean improved;
  private int highBatches;

  /**
   * Estimates the state before a resume from the mean losses in the checkpoint.
   *
   * @param lastLoss the mean loss of the last finished epoch; 0 if there is none
   */
  ExplosionDetector(double baselineLoss, double lastLoss, EpochProgress epoch) {
    this.baselineLoss = baselineLoss;
    double before = lastLoss > 0 ? lastLoss : baselineLoss;
    double weight = Math.pow(1 - 1.0 / EXPLOSION_ITERATIONS, (double) epoch.iterations());
    this.converged = before < CONVERGED * baselineLoss;
    // An explosion hides earlier progress in the mean, and the spike of the first steps is over.
    boolean exploding =
        epoch.iterations() >= EXPLOSION_ITERATIONS && epoch.meanLoss() > baselineLoss;
    this.improved = exploding || before < IMPROVED * baselineLoss;
    this.recentMean = weight * before + (1 - weight) * epoch.meanLoss();
  }

  /**
   * Returns the detector's state. Each job of a fold passes it to the next, because a job can be
   * shorter than an explosion.
   */
  public FoldProgress.RecentLosses state() {
    return new FoldProgress.RecentLosses(recentMean, converged, improved, highBatches);
  }

  public void restore(FoldProgress.RecentLosses state) {
    recentMean = state.mean();
    converged = state.learned();
    improved = Objects.requireNonNullElse(state.improved(), improved);
    highBatches = state.highBatches();
  }

  void add(double batchLoss) {
    converged |= recentMean < CONVERGED * baselineLoss;
    improved |= recentMean < IMPROVED * baselineLoss;
    recentMean += (batchLoss - recentMean) / EXPLOSION_ITERATIONS;
    boolean baselineIsHigh = converged || (improved && highBatches >= ONSET_BATCHES);
    boolean high =
        isFarAboveBaseline(batchLoss) || (baselineIsHigh && batchLoss > FORGOTTEN * baselineLoss);
    highBatches = Math.max(0, highBatches + (high ? 1 : -1));
  }

  boolean isFarAboveBaseline(double loss) {
    return isFarAbove(baselineLoss, loss);
  }

  public static boolean isFarAbove(double baselineLoss, double loss) {
    return loss > baselineLoss + MAX_ABOVE_BASELINE;
  }

  /**
   * Returns whether a validation or test shows an explosion. Its high loss counts only if the
   * training loss is high too; otherwise it comes from overfitting or from different data. One high
   * batch is not enough, because it may be the small last batch of an epoch.
   */
  boolean isConfirmedBy(EvaluationResult result) {
    return result.hasDiverged() || (highBatches > 1 && isFarAboveBaseline(result.loss()));
  }

  /**
   * Returns whether a spike in the first epoch has left the network at the baseline. It uses only
   * values that a checkpoint has, so a resume does not change the result.
   */
  boolean hasNotRecovered(EpochProgress epoch, double validationLoss, double learningRate) {
    return epoch.iterations() >= RECOVERY_ITERATIONS
        && learningRate >= HIGH_LEARNING_RATE
        && epoch.meanLoss() > (1 + NEAR_BASELINE) * baselineLoss
        && validationLoss > (1 - NEAR_BASELINE) * baselineLoss;
  }

  boolean isCalm() {
    return highBatches == 0;
  }

  /**
   * Returns whether the loss has been high for too long.
   *
   * @param lastChance whether the training is about to end, so that the network cannot recover
   */
  boolean hasExploded(boolean lastChance) {
    return highBatches >= (lastChance ? SPIKE_ITERATIONS : EXPLOSION_ITERATIONS);
  }
}
