package io.trainyard.cli.await;

import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for values that no event announces. Thread-safe. */
public final class Poller implements AutoCloseable {
  private final ScheduledExecutorService executor;

  public Poller(ScheduledExecutorService schedule) {
    this.executor = schedule;
  }

  public static Poller onDaemonThread() {
    return new Poller(Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("poller")));
  }

  /**
   * Completes with the first value that the supplier returns, or with its failure. Polls at once
   * and then with this pause, until the future is done or cancelled.
   */
  public <T> CompletableFuture<T> pollUntilPresent(Supplier<Optional<T>> supplier, Duration pause) {
    CompletableFuture<T> found = new CompletableFuture<>();
    ScheduledFuture<?> looking =
        executor.scheduleWithFixedDelay(
            () -> poll(supplier, found), 0, pause.toNanos(), TimeUnit.NANOSECONDS);
    var _ = found.whenComplete((thing, failure) -> looking.cancel(false));
    return found;
  }

  private static <T> void poll(Supplier<Optional<T>> supplier, CompletableFuture<T> found) {
    try {
      supplier.get().ifPresent(found::complete);
    } catch (RuntimeException e) {
      found.completeExceptionally(e);
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }

  /** Polls a condition; false if it does not become true within the limit. */
  public boolean becomesTrue(BooleanSupplier condition, Duration pause, Duration limit)
      throws InterruptedException {
    CompletableFuture<Boolean> seen =
        pollUntilPresent(
            () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty(), pause);
    try {
      return FutureWait.completesWithin(seen, limit);
    } finally {
      seen.cancel(false);
    }
  }
}
