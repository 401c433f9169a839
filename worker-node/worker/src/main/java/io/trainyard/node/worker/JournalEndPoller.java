package io.trainyard.node.worker;

import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunRegistry;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the brokers every second for the end of the journal and checks that this worker applies all
 * events up to it. Runs on the worker's thread.
 */
final class JournalEndPoller {
  private static final Logger LOG = LoggerFactory.getLogger(JournalEndPoller.class);

  private final Journal journal;
  private final WorkerExecutor executor;
  private final JournalAvailability availability;
  private boolean wasAvailable = true;
  private volatile long lag;

  JournalEndPoller(Journal journal, WorkerExecutor executor, JournalAvailability availability) {
    this.journal = journal;
    this.executor = executor;
    this.availability = availability;
  }

  void start() {
    executor.executeEvery(JournalAvailability.POLL_INTERVAL, this::poll);
  }

  /** Number of events not applied yet at the last answer. Any thread may call. */
  long lag() {
    return lag;
  }

  private void poll() {
    long requestedAt = executor.nanoTime();
    logChange(availability.isAvailable(requestedAt));
    executor.whenDone(
        journal.readEndOffset().thenCompose(this::awaitApplied),
        registry -> availability.confirm(requestedAt, executor.nanoTime()),
        failure -> LOG.debug("the end of the journal is unknown: {}", failure.getMessage()));
  }

  private CompletableFuture<RunRegistry> awaitApplied(long newEnd) {
    lag = Math.max(0, newEnd - 1 - journal.registry().offset());
    return journal.whenApplied(newEnd - 1);
  }

  private void logChange(boolean available) {
    if (available != wasAvailable) {
      wasAvailable = available;
      LOG.warn(available ? "the journal is available again" : "the journal is unavailable");
    }
  }
}
