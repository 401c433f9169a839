package io.trainyard.engine.train.budget;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plans the end of a training from its remaining time and its recent speed. Each round advances the
 * learning rate schedule by its share of the remaining iterations, so the rate makes no jump when
 * the speed changes. A position counts iterations, with a whole number for each finished epoch. Not
 * thread-safe.
 */
public final class BudgetClock {
  /** The speed is a mean over about this fraction of the remaining time. */
  private static final double SPEED_WINDOW = 0.1;

  /** The assessment predicts further items, about as many as the test and the validation. */
  private static final double FINAL_PASSES = 2;

  /** Until a validation has been measured, predicting counts as this fraction of training. */
  private static final double PREDICTION_COST = 0.4;

  private final TrainingBudget budget;
  private final Size size;
  private final LongSupplier ticker;
  private final double secondsBefore;
  private final long startNanos;

  /** The training gets at least half of what the preparation has left. */
  private final double maxReserve;

  private double fraction;
  private long position;
  private long end;
  private double roundStart;
  private double recentSeconds;
  private double recentIterations;
  private double validationSeconds;

  /**
   * The first round includes compiling and allocating, so its time says nothing about the others.
   */
  private boolean warm;

  /** The number of batches in each split. */
  public record Size(long training, double validation, double test) {}

  /**
   * @param from null for a training that begins
   * @param expectedEpochs gives the planned end until the speed is known
   * @param ticker nanoseconds, which do not advance while the training is suspended
   */
  public BudgetClock(
      TrainingBudget budget,
      @Nullable BudgetProgress from,
      Size size,
      long position,
      int expectedEpochs,
      LongSupplier ticker) {
    BudgetProgress start = from == null ? budget.start() : from;
    this.budget = budget;
    this.size = size;
    this.maxReserve = (budget.seconds() - budget.start().seconds()) / 2;
    this.ticker = ticker;
    this.secondsBefore = start.seconds();
    this.startNanos = ticker.getAsLong();
    this.fraction = start.fraction();
    this.position = position;
    this.end = position + (long) Math.ceil((1 - fraction) * expectedEpochs * size.training());
    this.roundStart = secondsBefore;
  }

  public BudgetProgress progress() {
    return new BudgetProgress(seconds(), fraction);
  }

  /** Returns the position at which the training will end, as far as that is known now. */
  public long end() {
    return end;
  }

  /** Returns the fraction of the schedule that is done before this position. It is below 1. */
  public double fractionAt(long at) {
    double ahead = (double) (Math.min(at, end - 1) - position) / Math.max(1, end - position);
    return Math.max(0, Math.min(Math.nextDown(1f), fraction + (1 - fraction) * ahead));
  }

  /** Plans the end again, after a round that has led to this position. */
  public void roundDone(long newPosition) {
    long iterations = newPosition - position;
    position = newPosition;
    long fitting = warm ? iterationsThatFit(measure(iterations)) : Math.max(1, end - position);
    long left = Math.min(fitting, budget.maxEpochs() * size.training() - position);
    warm = true;
    roundStart = seconds();
    end = position + Math.max(0, left);
    fraction = left <= 0 ? 1 : fraction + (1 - fraction) * iterations / (iterations + left);
  }

  /** Keeps the time of a validation out of the speed of the training. */
  public void validationDone(double seconds, boolean helpersTrainedOn) {
    validationSeconds = seconds;
    if (!helpersTrainedOn) {
      roundStart = seconds();
    }
  }

  /** Returns the seconds of an iteration. */
  private double measure(long iterations) {
    double now = seconds();
    double took = now - roundStart;
    double window =
        Math.max(took, SPEED_WINDOW * Math.min(now - secondsBefore, budget.seconds() - now));
    double kept = window > 0 ? Math.exp(-took / window) : 1;
    recentSeconds = kept * recentSeconds + took;
    recentIterations = kept * recentIterations + iterations;
    return Math.max(1e-9, recentSeconds / recentIterations);
  }

  private long iterationsThatFit(double perIteration) {
    double perPrediction =
        validationSeconds > 0
            ? validationSeconds / size.validation()
            : PREDICTION_COST * perIteration;
    double reserve = FINAL_PASSES * perPrediction * (size.validation() + size.test());
    double left = budget.seconds() - seconds() - Math.min(reserve, maxReserve);
    // The rest of this epoch needs no further validation, but each later epoch does.
    long rest = Math.floorMod(-position, size.training());
    double later = left - rest * perIteration - validationSeconds;
    return later < 0
        ? Math.min(rest, (long) (left / perIteration))
        : rest + (long) (later / (perIteration + validationSeconds / size.training()));
  }

  private double seconds() {
    return secondsBefore + (ticker.getAsLong() - startNanos) / 1e9;
  }
}
