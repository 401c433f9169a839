package io.trainyard.client.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Completes futures after a delay. Tests control its time. Thread-safe. */
@FunctionalInterface
public interface Timer {
  /** Returns a future that completes after the delay, unless it is cancelled. */
  CompletableFuture<Void> after(Duration delay);

  /** Returns a timer that uses the machine's monotonic clock. */
  static Timer ofThisMachine() {
    return delay ->
        new CompletableFuture<Void>()
            .completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}
