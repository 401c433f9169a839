package io.trainyard.node.messaging;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journal in its partition of the log. Appends have their own thread, as has the reader. */
public final class LogJournal implements Journal, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogJournal.class);
  private static final long BOOKMARK_TIMEOUT_SECONDS = 4;
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(8);

  /** Without a majority of brokers, a send can stay undecided beyond its delivery timeout. */
  private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(9);

  private final RecordSender sender;
  private final JournalReader reader;
  private final RecordLog log;

  public LogJournal(RecordLog log) {
    this.log = log;
    this.sender = new RecordSender(log, "journal", DELIVERY_TIMEOUT);
    this.reader = new JournalReader(log.reader("journal-read", Reading.REPLAY_AND_FOLLOW));
  }

  /** Replays the journal to its current end, then applies new events as they arrive. */
  public CompletableFuture<RunRegistry> start() {
    return reader.start(0);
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
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("The start offset of workers is unknown");
              return 0L;
            })
        .thenCompose(reader::start);
  }

  /** Saves where new workers begin to read. Never fails: an outdated offset is only too early. */
  public CompletableFuture<Void> saveWorkerStart() {
    if (needsUpgrade()) {
      return CompletableFuture.completedFuture(null);
    }
    long offset = registry().firstNeededOffset();
    return log.saveBookmarks(RecordLog.WORKER_START_GROUP, Map.of(Partition.JOURNAL, offset))
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("The start offset of workers was not saved");
              return null;
            });
  }

  /** Returns the offset from which on this node knows all state changes of runs. */
  public long completeFrom() {
    return reader.completeFrom();
  }

  /** Returns the offset of the first event that this node has read or will read. */
  public long firstOffset() {
    return reader.firstOffset();
  }

  @Override
  public CompletableFuture<AppliedEvent> append(JournalEvent event) {
    String key = event instanceof RunEvent ofRun ? ofRun.runId() : null;
    return sender
        .send(Partition.JOURNAL, key, JournalRecordDecoder.requireComplete(event))
        .thenCompose(reader::whenEventApplied)
        .orTimeout(APPEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            e ->
                CompletableFuture.failedFuture(
                    new JournalException("the log did not acknowledge the event in time", e)));
  }

  @Override
  public RunRegistry registry() {
    return reader.registry();
  }

  @Override
  public CompletableFuture<RunRegistry> whenApplied(long offset) {
    return reader.whenApplied(offset);
  }

  @Override
  public void listen(Listener listener) {
    reader.listen(listener);
  }

  @Override
  public CompletableFuture<Long> readEndOffset() {
    return log.endOffset(Partition.JOURNAL);
  }

  @Override
  public long replayEnd() {
    return reader.replayEnd();
  }

  @Override
  public boolean needsUpgrade() {
    return reader.needsUpgrade();
  }

  /** Number of known records that are not applied yet. */
  public long lag() {
    return reader.lag();
  }

  @Override
  public void close() {
    sender.close();
    reader.close();
  }
}
