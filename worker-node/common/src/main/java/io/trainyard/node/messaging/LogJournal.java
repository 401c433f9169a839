package io.trainyard.node.messaging;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal in its partition of the log. One thread appends events; another reads them and
 * applies each to the run registry.
 */
public final class LogJournal implements Journal, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogJournal.class);
  private static final long BOOKMARK_TIMEOUT_SECONDS = 4;
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(8);

  /** Without a majority of brokers, a send can stay undecided beyond its delivery timeout. */
  private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(9);

  private static final Duration POLL = Duration.ofMillis(500);

  /** If there is nothing to replay, no record ends the first poll. */
  private static final Duration REPLAY_POLL = Duration.ofMillis(50);

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(3);

  private final RecordSender sender;
  private final RecordLog log;
  private final LogReader reader;
  private final Thread thread;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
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

  public LogJournal(RecordLog log) {
    this.log = log;
    this.sender = new RecordSender(log, "journal", DELIVERY_TIMEOUT);
    this.reader = log.reader("journal-read", Reading.REPLAY_AND_FOLLOW);
    this.thread = DaemonThreads.unstarted("journal-read", this::run);
  }

  /** Replays the journal to its current end, then applies new events as they arrive. */
  public CompletableFuture<RunRegistry> start() {
    return startAt(0);
  }

  /**
   * Like {@link #start}, but the registry lacks most runs and searches that have ended, and the
   * workers that have started before. So workers start equally fast after any number of runs.
   * Without a bookmark, or if the log is too slow, it reads from the beginning.
   */
  public CompletableFuture<RunRegistry> startForWorker() {
    return log.bookmarks(RecordLog.WORKER_START_GROUP)
        .orTimeout(BOOKMARK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .thenApply(saved -> saved.getOrDefault(Partition.JOURNAL, 0L))
        .exceptionally(failure -> {
          LOG.atDebug().setCause(failure).log("The start offset of workers is unknown");
          return 0L;
        })
        .thenCompose(this::startAt);
  }

  /** Saves where new workers begin to read. Never fails: an outdated offset is only too early. */
  public CompletableFuture<Void> saveWorkerStart() {
    if (needsUpgrade()) {
      return CompletableFuture.completedFuture(null);
    }
    long offset = registry().firstNeededOffset();
    return log.saveBookmarks(RecordLog.WORKER_START_GROUP, Map.of(Partition.JOURNAL, offset))
        .exceptionally(failure -> {
          LOG.atDebug().setCause(failure).log("The start offset of workers was not saved");
          return null;
        });
  }

  @Override
  public CompletableFuture<AppliedEvent> append(JournalEvent event) {
    String key = event instanceof RunEvent ofRun ? ofRun.runId() : null;
    return sender
        .send(Partition.JOURNAL, key, JournalRecordDecoder.requireComplete(event))
        .thenCompose(waiters::whenEventApplied)
        .orTimeout(APPEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(e ->
            CompletableFuture.failedFuture(
                new JournalException("the log did not acknowledge the event in time", e)));
  }

  @Override
  public CompletableFuture<Long> readEndOffset() {
    return log.endOffset(Partition.JOURNAL);
  }

  /**
   * Starts to read; the result is the state at the journal's current end.
   *
   * @param from the offset of the first event to read; 0 for the whole journal
   */
  private CompletableFuture<RunRegistry> startAt(long from) {
    firstOffset = from;
    thread.start();
    return caughtUp;
  }

  /** Returns the offset of the first event that this node has read or will read. */
  public long firstOffset() {
    return firstOffset;
  }

  /** Returns the offset from which on no state change of a run is missing here. */
  public long completeFrom() {
    return Math.max(firstOffset, completeFrom);
  }

  @Override
  public long replayEnd() {
    return replayEnd;
  }

  @Override
  public RunRegistry registry() {
    return registry;
  }

  @Override
  public CompletableFuture<RunRegistry> whenApplied(long offset) {
    return waiters.whenApplied(offset);
  }

  @Override
  public void listen(Listener listener) {
    listeners.add(listener);
  }

  @Override
  public boolean needsUpgrade() {
    return upgradeNeeded;
  }

  /** Number of known records that are not applied yet. */
  public long lag() {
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
    for (Listener listener : listeners) {
      notify(listener, entry, transition.decision());
    }
    // This node appends no event before it has caught up.
    waiters.applied(
        new AppliedEvent(entry.offset(), transition.decision(), transition.registry()),
        caughtUp.isDone());
  }

  /** A failing listener must not stop the reader. */
  private void notify(Listener listener, JournalEntry entry, EventDecision decision) {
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
        new AppliedEvent(offset, new EventDecision.Ignored("not readable"), registry),
        caughtUp.isDone());
  }

  @Override
  public void close() {
    sender.close();
    closed = true;
    if (thread.isAlive()) {
      reader.wakeup();
      if (!ExecutorShutdown.await(thread, JOIN_TIMEOUT)) {
        LOG.warn("the journal reader did not end in time");
      }
    } else {
      reader.close();
    }
    waiters.close();
  }
}
