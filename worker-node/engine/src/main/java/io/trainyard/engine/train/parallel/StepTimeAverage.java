package io.trainyard.engine.train.parallel;

/**
 * A worker's mean time for a whole batch, in which the last seconds count most. Not thread-safe.
 */
public final class StepTimeAverage {
  private static final double MEMORY_NANOS = 1.5e9;

  private double steps;
  private double nanos;

  /** A step on a share counts with its {@link ShardPlanner#relativeCost}. */
  public void add(double newSteps, long newNanos) {
    double kept = Math.exp(-newNanos / MEMORY_NANOS);
    steps = kept * steps + newSteps;
    nanos = kept * nanos + Math.max(1, newNanos);
  }

  /** NaN before the first measurement. */
  public double nanos() {
    return nanos / steps;
  }
}
