package io.trainyard.node.master;

import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;

/** A clock that only moves when a test advances it. */
public final class ManualTimer implements MonotonicTimer {
  private long now = -5_000_000_000L;

  public void pass(Duration time) {
    now += time.toNanos();
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public void after(Duration delay, Runnable task) {
    throw new UnsupportedOperationException("the master only reads the time");
  }
}
