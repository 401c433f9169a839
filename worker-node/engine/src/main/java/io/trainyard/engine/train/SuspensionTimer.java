package io.trainyard.engine.train;

import java.util.function.LongSupplier;

/**
 * A {@link StopSignal} that measures how long another one suspends the training. Not thread-safe.
 */
public final class SuspensionTimer implements StopSignal {
  private final StopSignal stop;
  private final LongSupplier ticker;

  private long totalBlockedNanos;

  public SuspensionTimer(StopSignal stop, LongSupplier ticker) {
    this.stop = stop;
    this.ticker = ticker;
  }

  @Override
  public boolean isStopRequested() {
    long start = ticker.getAsLong();
    boolean stopRequested = stop.isStopRequested();
    totalBlockedNanos += ticker.getAsLong() - start;
    return stopRequested;
  }

  /** Returns the time of the ticker without all suspensions. */
  public long activeNanos() {
    return ticker.getAsLong() - totalBlockedNanos;
  }
}
