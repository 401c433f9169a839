package io.trainyard.node.helper;

import io.trainyard.store.cache.ExchangeException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Skips requests after Redis has failed, and tries again with exponential backoff. Not thread-safe.
 */
public final class ExchangeBackoff {
  private static final Logger LOG = LoggerFactory.getLogger(ExchangeBackoff.class);
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(10);
  private static final int MAX_DOUBLINGS = 5;

  private final String runId;
  private final LongSupplier nanoTime;
  private long retryAt;
  private int consecutiveFailures;

  public ExchangeBackoff(String runId, LongSupplier nanoTime) {
    this.runId = runId;
    this.nanoTime = nanoTime;
    this.retryAt = nanoTime.getAsLong();
  }

  /** Returns whether requests are being skipped. */
  boolean isPaused() {
    return nanoTime.getAsLong() < retryAt;
  }

  /**
   * Returns the response, or empty if the request is skipped or fails. A success resets the
   * backoff.
   */
  public <T> Optional<T> query(Supplier<T> request) {
    if (isPaused()) {
      return Optional.empty();
    }
    try {
      T response = request.get();
      consecutiveFailures = 0;
      return Optional.of(response);
    } catch (ExchangeException e) {
      backOff(e);
      return Optional.empty();
    }
  }

  /**
   * Sends a request without a response. It may go out in the background, so it does not prove that
   * Redis works, and does not reset the backoff.
   */
  public void run(Runnable request) {
    if (!isPaused()) {
      try {
        request.run();
      } catch (ExchangeException e) {
        backOff(e);
      }
    }
  }

  private void backOff(ExchangeException failure) {
    LOG.atWarn()
        .addKeyValue("runId", runId)
        .log("no exchange with other workers, because Redis fails: {}", failure.getMessage());
    retryAt =
        nanoTime.getAsLong()
            + (INITIAL_BACKOFF.toNanos() << Math.min(consecutiveFailures, MAX_DOUBLINGS));
    consecutiveFailures++;
  }
}
