package io.trainyard.store.move;

import dev.failsafe.Failsafe;
import dev.failsafe.RetryPolicy;
import io.trainyard.store.log.LogException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Repeats a request to a log: after its start, Kafka needs some seconds for groups and leaders. */
final class LogRetry {
  private LogRetry() {}

  static <T> T await(Supplier<CompletableFuture<T>> request) {
    return call(() -> request.get().join());
  }

  static <T> T call(Supplier<T> request) {
    return Failsafe.with(
            RetryPolicy.<T>builder()
                .handle(CompletionException.class, LogException.class)
                .abortOn(LogException.Interrupted.class)
                .withMaxAttempts(-1)
                .withMaxDuration(Duration.ofMinutes(2))
                .withDelay(Duration.ofMillis(500))
                .build())
        .get(request::get);
  }
}
