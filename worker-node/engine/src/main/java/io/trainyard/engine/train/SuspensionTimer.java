package io.trainyard.engine.train;

import java.util.function.LongSupplier;

/** Asks the stop signal and measures how long it blocked the training. Not thread-safe. */
public final class SuspensionTimer implements StopSignal {
  private final StopSignal stop;
  private final LongSupplier ticker;
  private long blockedNanos;

  public SuspensionTimer(StopSignal stop, LongSupplier ticker) {
    this.stop = stop;
    this.ticker = ticker;
  }

  /** Blocks for as long as the signal does. */
  @Override
  public boolean isStopRequested() {
    long start = ticker.getAsLong();
    boolean stopRequested = stop.isStopRequested();
    blockedNanos = ticker.getAsLong() - start;
    return stopRequested;
  }

  /** How long the last call of the signal blocked. */
  public long blockedNanos() {
    return blockedNanos;
  }
}
