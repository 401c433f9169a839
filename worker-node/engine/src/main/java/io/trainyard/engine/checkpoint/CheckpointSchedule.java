package io.trainyard.engine.checkpoint;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when to take a checkpoint: at the end of each epoch, and when the last one is too old.
 * Checkpoints take a bounded fraction of the time, and never overlap. Thread-safe: the training's
 * thread starts a checkpoint, and the thread that stores it finishes it.
 */
public final class CheckpointSchedule {
  private final Intervals intervals;
  private final LongSupplier ticker;
  private long startedNanos;
  private long costNanos;
  private boolean inProgress;

  /**
   * The limits for the time between two checkpoints.
   *
   * @param maxInterval the time after which a checkpoint is due within an epoch
   * @param costFactor the least time between two starts, as a multiple of the last checkpoint's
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
   * Returns whether to take a checkpoint now. It is cheap enough to call after every iteration.
   *
   * @param epochEnded whether an epoch has just ended; if its checkpoint is skipped, it is not
   *     taken later
   */
  public synchronized boolean isDue(boolean epochEnded) {
    if (inProgress) {
      return false;
    }
    long since = ticker.getAsLong() - startedNanos;
    // This divides, because multiplying a very long duration would overflow.
    boolean affordable = since / intervals.costFactor() >= costNanos;
    return affordable && (epochEnded || since >= intervals.maxInterval().toNanos());
  }

  /** Sets an estimate of a checkpoint's cost, which holds until the first one has been measured. */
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
