package io.trainyard.engine.train.parallel;

/**
 * An exponential moving average of a worker's time for a whole batch, in which the last seconds
 * count most. Not thread-safe.
 */
public final class StepTimeAverage {
  private static final double TIME_CONSTANT_NANOS = 1.5e9;

  private double decayedSteps;
  private double decayedNanos;

  /** Adds a measurement. A step on a shard counts as {@link ShardPlanner#relativeCost} steps. */
  public void add(double newSteps, long newNanos) {
    double decay = Math.exp(-newNanos / TIME_CONSTANT_NANOS);
    decayedSteps = decay * decayedSteps + newSteps;
    decayedNanos = decay * decayedNanos + Math.max(1, newNanos);
  }

  /** Returns the average, or NaN before the first measurement. */
  public double nanos() {
    return decayedNanos / decayedSteps;
  }
}
