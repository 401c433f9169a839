package io.trainyard.node.messaging;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.log.RecordLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * The journal, which alone determines the state of all runs: events are appended, and every node
 * applies them in the same order. Thread-safe.
 */
public interface Journal {
  /** Maximum size of an event's JSON; the rest of the record is for the key and headers. */
  int MAX_EVENT_BYTES = RecordLog.MAX_RECORD_BYTES - (64 << 10);

  /**
   * Appends the event and reads it back.
   *
   * @return the effect of the event once this node has applied it; fails with {@link
   *     JournalException} if it is unknown after the time limit whether the event was written
   */
  CompletableFuture<AppliedEvent> append(JournalEvent event);

  /**
   * Appends the event and blocks until this node has applied it.
   *
   * @param outcomeUnknown makes what is thrown if it is unknown whether the event was written
   */
  default AppliedEvent appendAndWait(
      JournalEvent event, Function<CompletionException, TrainyardException> outcomeUnknown) {
    try {
      return append(event).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof JournalException ? outcomeUnknown.apply(e) : e;
    }
  }

  /** Returns the current state of all runs on this node. Never blocks. */
  RunRegistry registry();

  /** Completes when this node has applied all events up to this offset. */
  CompletableFuture<RunRegistry> whenApplied(long offset);

  /**
   * Asks the log for the offset that the next record will get; 0 for an empty journal. Fails if it
   * does not answer.
   */
  CompletableFuture<Long> readEndOffset();

  /** The journal's end when this node began to read it; 0 before that. */
  default long replayEnd() {
    return 0;
  }

  /** Calls the listener after each event, on the journal's thread, which it must not block. */
  void listen(Listener listener);

  /** Whether the journal has a record of a newer version; then no attempt may be claimed. */
  boolean needsUpgrade();

  record AppliedEvent(long offset, EventDecision decision, RunRegistry registry) {}

  @FunctionalInterface
  interface Listener {
    void applied(JournalEntry entry, EventDecision decision, RunRegistry registry);
  }
}
