package io.trainyard.engine.checkpoint;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when to take a checkpoint: at the end of each epoch, and when the last one is too old.
 * Checkpoints never take more than their share of the time, and never overlap. Thread-safe: the
 * learning thread asks and starts, and the storing thread finishes.
 */
public final class CheckpointSchedule {
  private final Intervals intervals;
  private final LongSupplier ticker;
  private long startedNanos;
  private long costNanos;
  private boolean inProgress;

  /**
   * How often to take checkpoints.
   *
   * @param maxInterval maximum time between the starts of two checkpoints within an epoch
   * @param costFactor minimum time between two starts, as a multiple of the last checkpoint's
   *     duration: with 20, checkpoints take at most 5 % of the time
   */
  public record Intervals(Duration maxInterval, int costFactor) {
    public Intervals {
      if (maxInterval.isNegative() || maxInterval.isZero() || costFactor < 1) {
        throw new IllegalArgumentException(
            "invalid intervals: every " + maxInterval + ", " + costFactor + " times the cost");
      }
    }

    public static Intervals defaults() {
      return new Intervals(Duration.ofSeconds(30), 20);
    }
  }

  /** Starts the first interval; the ticker returns monotonic nanoseconds. */
  public CheckpointSchedule(Intervals intervals, LongSupplier ticker) {
    this.intervals = intervals;
    this.ticker = ticker;
    this.startedNanos = ticker.getAsLong();
  }

  /**
   * Whether to take a checkpoint now. Cheap enough to call after every iteration.
   *
   * @param epochEnded whether an epoch has just ended; an end that was skipped is not made up for
   */
  public synchronized boolean isDue(boolean epochEnded) {
    if (inProgress) {
      return false;
    }
    long since = ticker.getAsLong() - startedNanos;
    // Divide, because multiplying a very long duration would overflow.
    boolean affordable = since / intervals.costFactor() >= costNanos;
    return affordable && (epochEnded || since >= intervals.maxInterval().toNanos());
  }

  /** Takes a cost for granted until the first checkpoint has ended. */
  public synchronized void assumeCost(Duration cost) {
    costNanos = cost.toNanos();
  }

  /** Must be called when a checkpoint starts. */
  public synchronized void started() {
    if (inProgress) {
      throw new IllegalStateException("a checkpoint is already in progress");
    }
    inProgress = true;
    startedNanos = ticker.getAsLong();
  }

  /**
   * Must be called when a checkpoint ends, even if it failed; the interval is the same in both
   * cases.
   *
   * @param cost the time that copying, encoding and storing took
   */
  public synchronized void finished(Duration cost) {
    if (!inProgress) {
      throw new IllegalStateException("no checkpoint is in progress");
    }
    inProgress = false;
    costNanos = Math.max(0, cost.toNanos());
  }
}
