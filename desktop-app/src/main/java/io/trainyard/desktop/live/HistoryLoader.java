package io.trainyard.desktop.live;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the history of a run on another thread, because live data must not wait for a database that
 * does not answer. For one thread.
 */
final class HistoryLoader {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryLoader.class);

  private final Supplier<StoredTelemetry> source;
  private final Duration retryInterval;
  private @Nullable CompletableFuture<StoredTelemetry> request;
  private long requestedAt;

  /**
   * Loads nothing yet.
   *
   * @param source blocks, and throws a TrainyardException if the history is unavailable
   * @param retryInterval the time between two requests while it is unavailable
   */
  HistoryLoader(Supplier<StoredTelemetry> source, Duration retryInterval) {
    this.source = source;
    this.retryInterval = retryInterval;
  }

  /** Requests the history, unless it is loading or loaded. Does not block. */
  CompletableFuture<StoredTelemetry> start() {
    CompletableFuture<StoredTelemetry> current = request;
    return current == null || current.isCompletedExceptionally() ? startAgain() : current;
  }

  /** Returns the history, or nothing if it is unavailable or does not arrive within the limit. */
  Optional<StoredTelemetry> load(Duration limit) throws InterruptedException {
    CompletableFuture<StoredTelemetry> current = start();
    try {
      StoredTelemetry loaded = current.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      request = null;
      return Optional.of(loaded);
    } catch (TimeoutException e) {
      LOG.atInfo().log("The history of a run takes long; live data comes first");
      return Optional.empty();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TrainyardException unavailable) {
        LOG.atInfo()
            .addKeyValue("why", unavailable.getMessage())
            .log("The history of a run is unavailable; live data comes first");
        return Optional.empty();
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /**
   * Whether {@link #load} would return the history at once, after it returned nothing. Requests the
   * history again from time to time. Does not block.
   */
  boolean isLoaded() {
    CompletableFuture<StoredTelemetry> current = request;
    boolean failed = current == null || current.isCompletedExceptionally();
    if (failed && System.nanoTime() - requestedAt > retryInterval.toNanos()) {
      current = startAgain();
    }
    return !failed && current != null && current.isDone();
  }

  private CompletableFuture<StoredTelemetry> startAgain() {
    requestedAt = System.nanoTime();
    CompletableFuture<StoredTelemetry> started =
        CompletableFuture.supplyAsync(source, DaemonThreads.perTask("feed-history"));
    request = started;
    return started;
  }
}
