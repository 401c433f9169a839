package io.trainyard.store.cassandra.session;

import io.trainyard.contract.error.TrainyardException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a request that a busy Cassandra did not answer in time, so that storing slows down
 * instead of failing. A request to a Cassandra that is known to be down fails at once. Blocking.
 *
 * @param pause waits for the given time
 */
public record SlowStoreRetry(LongSupplier nanoTime, Consumer<Duration> pause) {
  public static final SlowStoreRetry REAL_TIME =
      new SlowStoreRetry(System::nanoTime, SlowStoreRetry::await);

  private static final Logger log = LoggerFactory.getLogger(SlowStoreRetry.class);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final int MAX_DOUBLINGS = 3;

  /** The request must be idempotent: one that timed out may still take effect. */
  public <T> T call(Supplier<T> request) {
    return call(request, request);
  }

  /** Retries a request whose first try is under way already. */
  public <T> T call(Supplier<T> first, Supplier<T> again) {
    try {
      return first.get();
    } catch (TrainyardException e) {
      if (!CassandraFailures.isSlow(e)) {
        throw e;
      }
      log.info("Cassandra is slow; waiting for it: {}", e.getMessage());
      return repeat(again);
    }
  }

  /** The driver disconnects from a very slow node, which then looks down for a while. */
  private <T> T repeat(Supplier<T> request) {
    long began = nanoTime.getAsLong();
    for (int tries = 0; ; tries++) {
      pause.accept(FIRST_PAUSE.multipliedBy(1L << Math.min(tries, MAX_DOUBLINGS)));
      try {
        return request.get();
      } catch (TrainyardException e) {
        boolean mayPass = CassandraFailures.isSlow(e) || CassandraFailures.isDown(e);
        if (!mayPass || nanoTime.getAsLong() - began >= PATIENCE.toNanos()) {
          throw e;
        }
      }
    }
  }

  private static void await(Duration time) {
    CassandraSession.await(
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS));
  }
}
