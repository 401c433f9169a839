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
  private static final double ABOVE_GUESSING = 4;

  /** Shares of the loss of guessing. Huge steps kill all units, and the network guesses again. */
  private static final double LEARNED = 0.4;

  private static final double IMPROVED = 0.8;
  private static final double FORGOTTEN = 0.9;

  /**
   * Single batches of a network that has only improved are often as bad as guessing. So they count
   * as high only while high batches are already ahead by this many.
   */
  private static final int ONSET = 3;

  /** Adam's first steps on large pictures make a spike of about ten iterations. */
  static final int SPIKE = 10;

  private static final int EXPLOSION = 30;

  /** After a spike, a network can guess for 80 iterations and then learn well. */
  private static final int RECOVERY = 200;

  /** With lower rates, it is as likely that the data has little to learn. */
  private static final double DEADLY_RATE = 0.1;

  private static final double NEAR_GUESSING = 0.02;

  private final double guessing;
  private double recentMean;
  private boolean learned;
  private boolean improved;
  private int highBatches;

  /**
   * Estimates what it knew before a resume from the mean losses.
   *
   * @param lastLoss the mean of the last finished epoch; 0 if there is none
   */
  ExplosionDetector(double guessing, double lastLoss, EpochProgress epoch) {
    this.guessing = guessing;
    double before = lastLoss > 0 ? lastLoss : guessing;
    double weight = Math.pow(1 - 1.0 / EXPLOSION, (double) epoch.iterations());
    this.learned = before < LEARNED * guessing;
    // An explosion hides earlier progress in the mean, and the spike of the first steps is over.
    boolean exploding = epoch.iterations() >= EXPLOSION && epoch.meanLoss() > guessing;
    this.improved = exploding || before < IMPROVED * guessing;
    this.recentMean = weight * before + (1 - weight) * epoch.meanLoss();
  }

  /** What it knows. The jobs of a fold pass it on, because one can be shorter than an explosion. */
  public FoldProgress.RecentLosses state() {
    return new FoldProgress.RecentLosses(recentMean, learned, improved, highBatches);
  }

  public void restore(FoldProgress.RecentLosses known) {
    recentMean = known.mean();
    learned = known.learned();
    improved = Objects.requireNonNullElse(known.improved(), improved);
    highBatches = known.highBatches();
  }

  void add(double lossOfBatch) {
    learned |= recentMean < LEARNED * guessing;
    improved |= recentMean < IMPROVED * guessing;
    recentMean += (lossOfBatch - recentMean) / EXPLOSION;
    boolean guessingCounts = learned || (improved && highBatches >= ONSET);
    boolean high =
        isFarAboveGuessing(lossOfBatch) || (guessingCounts && lossOfBatch > FORGOTTEN * guessing);
    highBatches = Math.max(0, highBatches + (high ? 1 : -1));
  }

  boolean isFarAboveGuessing(double loss) {
    return isFarAbove(guessing, loss);
  }

  public static boolean isFarAbove(double guessing, double loss) {
    return loss > guessing + ABOVE_GUESSING;
  }

  /**
   * Whether a validation or test shows an explosion. With calm batches, a high loss comes from
   * overfitting or different data; a single high batch may be a small one at the end of an epoch.
   */
  boolean isConfirmedBy(EvaluationResult result) {
    return result.hasDiverged() || (highBatches > 1 && isFarAboveGuessing(result.loss()));
  }

  /**
   * Whether a spike in the first epoch has left a network that only guesses. It uses only what a
   * checkpoint has, so a resume does not change the answer.
   */
  boolean hasNotRecovered(EpochProgress epoch, double validationLoss, double learningRate) {
    return epoch.iterations() >= RECOVERY
        && learningRate >= DEADLY_RATE
        && epoch.meanLoss() > (1 + NEAR_GUESSING) * guessing
        && validationLoss > (1 - NEAR_GUESSING) * guessing;
  }

  /** Whether nothing points to an explosion. */
  boolean isCalm() {
    return highBatches == 0;
  }

  /**
   * @param lastChance whether the training ends, so that the network cannot recover
   */
  boolean hasExploded(boolean lastChance) {
    return highBatches >= (lastChance ? SPIKE : EXPLOSION);
  }
}
