package io.trainyard.engine.train;

import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.folds.FoldProgress;
import java.util.Objects;

/**
 * Tells a loss that has exploded from one with a spike. An exploded loss stays finite, because that
 * of an item is clipped at about 23. It counts high batches against the others instead of averaging
 * them, because one item of a rare class with a large weight can dominate a mean. Not thread-safe.
 */
public final class ExplosionDetector {
  /** The right answer then gets a fiftieth of the probability that guessing gives it. */
  private static final double MAX_ABOVE_BASELINE = 4;

  /** Shares of the loss of guessing. Huge steps kill all units, and the network guesses again. */
  private static final double CONVERGED = 0.4;

  private static final double IMPROVED = 0.8;
  private static final double FORGOTTEN = 0.9;

  /**
   * Single batches of a network that has only improved are often as bad as guessing. So they count
   * as high only while high batches are already ahead by this many.
   */
  private static final int ONSET_BATCHES = 3;

  /** Adam's first steps on large pictures make a spike of about ten iterations. */
  static final int SPIKE_ITERATIONS = 10;

  private static final int EXPLOSION_ITERATIONS = 30;

  /** After a spike, a network can guess for 80 iterations and then learn well. */
  private static final int RECOVERY_ITERATIONS = 200;

  /** With lower rates, it is as likely that the data has little to learn. */
  private static final double HIGH_LEARNING_RATE = 0.1;

  private static final double NEAR_BASELINE = 0.02;

  private final double baselineLoss;
  private double recentMean;
  private boolean converged;
  private boolean improved;
  private int highBatches;

  /**
   * Estimates what it knew before a resume from the mean losses.
   *
   * @param lastLoss the mean of the last finished epoch; 0 if there is none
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

  /** What it knows. The jobs of a fold pass it on, because one can be shorter than an explosion. */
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
   * Whether a validation or test shows an explosion. With calm batches, a high loss comes from
   * overfitting or different data; a single high batch may be a small one at the end of an epoch.
   */
  boolean isConfirmedBy(EvaluationResult result) {
    return result.hasDiverged() || (highBatches > 1 && isFarAboveBaseline(result.loss()));
  }

  /**
   * Whether a spike in the first epoch has left a network that only guesses. It uses only what a
   * checkpoint has, so a resume does not change the answer.
   */
  boolean hasNotRecovered(EpochProgress epoch, double validationLoss, double learningRate) {
    return epoch.iterations() >= RECOVERY_ITERATIONS
        && learningRate >= HIGH_LEARNING_RATE
        && epoch.meanLoss() > (1 + NEAR_BASELINE) * baselineLoss
        && validationLoss > (1 - NEAR_BASELINE) * baselineLoss;
  }

  /** Whether nothing points to an explosion. */
  boolean isCalm() {
    return highBatches == 0;
  }

  /**
   * @param lastChance whether the training ends, so that the network cannot recover
   */
  boolean hasExploded(boolean lastChance) {
    return highBatches >= (lastChance ? SPIKE_ITERATIONS : EXPLOSION_ITERATIONS);
  }
}
