package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.readiness.ReadinessCheck;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the readiness check of one service, one check at a time. The executor runs the checks,
 * which may block for two seconds. Only for the supervisor's thread.
 */
final class ReadinessPoller {
  private final ReadinessCheck readinessCheck;
  private final Executor executor;
  private final Clock clock;
  private @Nullable CompletableFuture<Boolean> inFlight;
  private Instant next = Instant.MIN;

  ReadinessPoller(ReadinessCheck readinessCheck, Executor executor, Clock clock) {
    this.readinessCheck = readinessCheck;
    this.executor = executor;
    this.clock = clock;
  }

  /** The result of the check that has completed since the last call. */
  enum Result {
    READY,
    NOT_READY,
    PENDING
  }

  Result poll(Duration interval) {
    CompletableFuture<Boolean> asked = inFlight;
    if (asked != null && asked.isDone()) {
      inFlight = null;
      next = clock.instant().plus(interval);
      return asked.join() ? Result.READY : Result.NOT_READY;
    }
    if (asked == null && !clock.instant().isBefore(next)) {
      inFlight = CompletableFuture.supplyAsync(readinessCheck::isReady, executor);
    }
    return Result.PENDING;
  }

  /** Drops the check of a process that ends. */
  void reset() {
    readinessCheck.reset();
    inFlight = null;
    next = Instant.MIN;
  }
}
