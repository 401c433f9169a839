package io.trainyard.node.messaging;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the journal on its own thread and applies each event to the run registry. */
final class JournalReader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JournalReader.class);
  private static final Duration POLL = Duration.ofMillis(500);

  /** If there is nothing to replay, no record ends the first poll. */
  private static final Duration REPLAY_POLL = Duration.ofMillis(50);

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(3);

  private final LogReader reader;
  private final Thread thread;
  private final List<Journal.Listener> listeners = new CopyOnWriteArrayList<>();
  private final JournalOffsetWaiters waiters = new JournalOffsetWaiters();
  private final AtomicLong skippedRecords = new AtomicLong();
  private final CompletableFuture<RunRegistry> caughtUp = new CompletableFuture<>();
  private volatile RunRegistry registry = RunRegistry.EMPTY;
  private volatile boolean upgradeNeeded;
  private volatile boolean closed;
  private volatile long lag;
  private volatile long firstOffset;
  private volatile long completeFrom;
  private volatile long replayEnd;

  JournalReader(LogReader reader) {
    this.reader = reader;
    this.thread = DaemonThreads.unstarted("journal-read", this::run);
  }

  /**
   * Starts to read; the result is the state at the journal's current end.
   *
   * @param from the offset of the first event to read; 0 for the whole journal
   */
  CompletableFuture<RunRegistry> start(long from) {
    firstOffset = from;
    thread.start();
    return caughtUp;
  }

  long firstOffset() {
    return firstOffset;
  }

  /** Returns the offset from which on no state change of a run is missing here. */
  long completeFrom() {
    return Math.max(firstOffset, completeFrom);
  }

  /** Returns the end of the journal when this reader began to read it; 0 before that. */
  long replayEnd() {
    return replayEnd;
  }

  RunRegistry registry() {
    return registry;
  }

  CompletableFuture<RunRegistry> whenApplied(long offset) {
    return waiters.whenApplied(offset);
  }

  CompletableFuture<Journal.AppliedEvent> whenEventApplied(long offset) {
    return waiters.whenEventApplied(offset);
  }

  void listen(Journal.Listener listener) {
    listeners.add(listener);
  }

  boolean needsUpgrade() {
    return upgradeNeeded;
  }

  /** Number of known records that are not applied yet. */
  long lag() {
    return lag;
  }

  private void run() {
    reader.assign(List.of(Partition.JOURNAL));
    long end = -1;
    while (!closed) {
      try {
        if (end < 0) {
          end = reader.endOffsets(List.of(Partition.JOURNAL)).getOrDefault(Partition.JOURNAL, 0L);
          seekToFirst(end);
          replayEnd = end;
        }
        reader.poll(caughtUp.isDone() ? POLL : REPLAY_POLL).forEach(this::handle);
        lag = reader.lag(Partition.JOURNAL);
        if (!caughtUp.isDone() && reader.position(Partition.JOURNAL) >= end) {
          caughtUp.complete(registry);
        }
      } catch (LogException.Interrupted e) {
        LOG.debug("reading the journal was interrupted to close");
      } catch (LogException e) {
        LOG.warn("the journal cannot be read at the moment; trying again", e);
      }
    }
    reader.close();
  }

  /** Reads everything if the journal is shorter than expected, because its end was lost. */
  private void seekToFirst(long end) {
    if (firstOffset > 0 && firstOffset <= end) {
      registry = RunRegistry.EMPTY.atOffset(firstOffset - 1);
      reader.seek(Partition.JOURNAL, firstOffset);
    } else {
      firstOffset = 0;
    }
  }

  private void handle(LogRecord record) {
    RecordCodec.Decoded<JournalEvent> decoded = JournalRecordDecoder.decode(record);
    if (decoded instanceof RecordCodec.Decoded.Ours<JournalEvent> ours) {
      apply(JournalRecordDecoder.toEntry(record, ours.value()));
    } else {
      skip(record.offset(), decoded);
    }
  }

  /** An event that cannot be applied must not stop the reader: it would stop on every node. */
  private void apply(JournalEntry entry) {
    JournalReducer.Transition transition;
    try {
      transition = JournalReducer.apply(registry, entry);
    } catch (RuntimeException e) {
      LOG.atError()
          .setCause(e)
          .addKeyValue("offset", entry.offset())
          .log("an event could not be applied");
      skip(entry.offset(), new RecordCodec.Decoded.Unreadable<>("an event that cannot be applied"));
      return;
    }
    registry = transition.registry();
    if (firstOffset > 0 && transition.decision() instanceof EventDecision.UnknownRun) {
      // The run was submitted before the first offset, and ended after it.
      completeFrom = entry.offset() + 1;
    }
    for (Journal.Listener listener : listeners) {
      notify(listener, entry, transition.decision());
    }
    // This node appends no event before it has caught up.
    waiters.applied(
        new Journal.AppliedEvent(entry.offset(), transition.decision(), transition.registry()),
        caughtUp.isDone());
  }

  /** A failing listener must not stop the reader. */
  private void notify(Journal.Listener listener, JournalEntry entry, EventDecision decision) {
    try {
      listener.applied(entry, decision, registry);
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).addKeyValue("offset", entry.offset()).log("a listener failed");
    }
  }

  private void skip(long offset, RecordCodec.Decoded<JournalEvent> record) {
    registry = registry.atOffset(offset);
    if (record instanceof RecordCodec.Decoded.Unreadable<JournalEvent> unreadable) {
      upgradeNeeded = true;
      LOG.atError().addKeyValue("offset", offset).log("UPGRADE NEEDED: {}", unreadable.why());
    } else {
      LOG.atWarn()
          .addKeyValue("offset", offset)
          .log(
              "skipped a foreign record in the journal, {} so far",
              skippedRecords.incrementAndGet());
    }
    waiters.applied(
        new Journal.AppliedEvent(offset, new EventDecision.Ignored("not readable"), registry),
        caughtUp.isDone());
  }

  @Override
  public void close() {
    closed = true;
    if (thread.isAlive()) {
      reader.wakeup();
      awaitEnd();
    } else {
      reader.close();
    }
    waiters.close();
  }

  private void awaitEnd() {
    try {
      thread.join(JOIN_TIMEOUT.toMillis());
      if (thread.isAlive()) {
        LOG.warn("the journal reader did not end in time");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
