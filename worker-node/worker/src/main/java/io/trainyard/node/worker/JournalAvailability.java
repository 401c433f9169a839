package io.trainyard.node.worker;

import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this worker can read the journal: the brokers answered within 5 s, and the worker has
 * applied all events up to the end that they named. An answer counts from the time of its request
 * on a monotonic clock, so that a process that was suspended does not trust an old answer. One
 * thread writes, any thread reads.
 */
public final class JournalAvailability {
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

  /** Without the journal for this long, another worker may own the run, so training pauses. */
  public static final Duration SUSPEND_AFTER = Duration.ofSeconds(30);

  /** The last confirmation is never older than this while each answer arrives in time. */
  private static final long MAX_AGE_NANOS = POLL_INTERVAL.plus(ANSWER_TIMEOUT).toNanos();

  private static final Logger LOG = LoggerFactory.getLogger(JournalAvailability.class);

  private volatile long lastConfirmed;
  private volatile long lag;
  private boolean wasAvailable = true;

  /** Starts as available. */
  public JournalAvailability(long nanoTime) {
    this.lastConfirmed = nanoTime;
  }

  /**
   * Notes that the worker has applied all events up to the end that a broker named.
   *
   * @param requestedAt when the request for the end was sent
   */
  public void confirm(long requestedAt, long now) {
    if (now - requestedAt <= ANSWER_TIMEOUT.toNanos() && requestedAt - lastConfirmed > 0) {
      lastConfirmed = requestedAt;
    }
  }

  public boolean isAvailable(long now) {
    return now - lastConfirmed <= MAX_AGE_NANOS;
  }

  /** Returns whether the journal was unavailable for 30 s. */
  public boolean mustSuspend(long now) {
    return now - lastConfirmed > SUSPEND_AFTER.toNanos();
  }

  /** Number of events not applied yet at the last answer. */
  long lag() {
    return lag;
  }

  /**
   * Asks the brokers for the end of the journal, and confirms once all events up to it are applied.
   * Runs on the worker's thread.
   */
  void poll(Journal journal, WorkerExecutor executor) {
    long requestedAt = executor.nanoTime();
    if (isAvailable(requestedAt) != wasAvailable) {
      wasAvailable = !wasAvailable;
      LOG.warn(wasAvailable ? "the journal is available again" : "the journal is unavailable");
    }
    executor.whenDone(
        journal.readEndOffset().thenCompose(end -> awaitApplied(journal, end)),
        registry -> confirm(requestedAt, executor.nanoTime()),
        failure -> LOG.debug("the end of the journal is unknown: {}", failure.getMessage()));
  }

  private CompletableFuture<RunRegistry> awaitApplied(Journal journal, long end) {
    lag = Math.max(0, end - 1 - journal.registry().offset());
    return journal.whenApplied(end - 1);
  }
}
