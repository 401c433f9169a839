package io.trainyard.node.messaging;

import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal offset at which a starting worker begins to read. Masters save it as a bookmark. An
 * outdated offset is only earlier than necessary. Thread-safe.
 */
record WorkerStartOffset(RecordLog log) {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerStartOffset.class);
  private static final long READ_TIMEOUT_SECONDS = 4;

  /** Logs a failure instead of returning it, because the next call saves a newer offset. */
  CompletableFuture<Void> save(long offset) {
    return log.saveBookmarks(RecordLog.WORKER_START_GROUP, Map.of(Partition.JOURNAL, offset))
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("The start offset of workers was not saved");
              return null;
            });
  }

  /** The saved offset; 0, the beginning of the journal, if there is none or the log is too slow. */
  CompletableFuture<Long> read() {
    return log.bookmarks(RecordLog.WORKER_START_GROUP)
        .orTimeout(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .thenApply(saved -> saved.getOrDefault(Partition.JOURNAL, 0L))
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("The start offset of workers is unknown");
              return 0L;
            });
  }
}
