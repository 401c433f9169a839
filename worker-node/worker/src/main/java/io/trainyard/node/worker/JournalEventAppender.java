package io.trainyard.node.worker;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends a worker's events to the journal, one after another: the next is appended only after the
 * previous was read back or has become irrelevant, so that retries cannot change the order. If the
 * fate of an append is unknown, it is repeated; a repeated event has no effect. Runs on the
 * worker's thread.
 */
final class JournalEventAppender {
  static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(JournalEventAppender.class);

  private final Journal journal;
  private final WorkerExecutor executor;
  private final BooleanSupplier journalAvailable;
  private final Deque<PendingEvent> pending = new ArrayDeque<>();

  private record PendingEvent(
      JournalEvent event, Predicate<RunRegistry> isRelevant, Consumer<RunRegistry> onApplied) {}

  /**
   * @param journalAvailable called before each append: nothing is appended while the journal is
   *     unavailable
   */
  JournalEventAppender(Journal journal, WorkerExecutor executor, BooleanSupplier journalAvailable) {
    this.journal = journal;
    this.executor = executor;
    this.journalAvailable = journalAvailable;
  }

  /**
   * Appends the event after all earlier ones.
   *
   * @param isRelevant false once the event has been applied or another event has made it irrelevant
   * @param onApplied receives the state right after the event, or the newest state if the event was
   *     irrelevant
   */
  void append(
      JournalEvent event, Predicate<RunRegistry> isRelevant, Consumer<RunRegistry> onApplied) {
    pending.add(new PendingEvent(event, isRelevant, onApplied));
    if (pending.size() == 1) {
      appendNext();
    }
  }

  private void appendNext() {
    PendingEvent next = pending.element();
    RunRegistry now = journal.registry();
    if (!next.isRelevant().test(now)) {
      // Deferred, because the caller has not finished its own work yet.
      executor.execute(() -> finish(now));
    } else if (journalAvailable.getAsBoolean()) {
      executor.whenDone(
          journal.append(next.event()),
          appliedEvent -> finish(appliedEvent.registry()),
          this::retry);
    } else {
      executor.schedule(RETRY_DELAY, this::appendNext);
    }
  }

  private void retry(Throwable failure) {
    LOG.warn(
        "the journal did not acknowledge {}; appending it again: {}",
        pending.element().event().getClass().getSimpleName(),
        failure.getMessage());
    executor.schedule(RETRY_DELAY, this::appendNext);
  }

  private void finish(RunRegistry registry) {
    PendingEvent next = pending.remove();
    if (!pending.isEmpty()) {
      appendNext();
    }
    next.onApplied().accept(registry);
  }
}
