package io.trainyard.store.log;

import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.topic.Topics;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The {@link Topics}: partitions to which any node appends, and that any node reads from a
 * position. A bookmark is a position that a group of readers has saved. Thread-safe.
 */
public interface RecordLog {
  /** A result has a confusion matrix with up to 1000 rows and columns. */
  int MAX_RECORD_BYTES = 8 << 20;

  /** The group whose bookmarks say which telemetry the run history has. */
  String HISTORY_GROUP = "trainyard.history";

  /** The group whose bookmark says where a starting worker begins to read the journal. */
  String WORKER_START_GROUP = "trainyard.worker-start";

  /** Returns an id that never changes and is different for each log. */
  String id();

  /**
   * A writer, which the caller closes.
   *
   * @param deliveryTimeout the time within which each record is written or fails
   * @param linger how long a record may wait for others, to be written with them
   */
  LogWriter writer(String purpose, Duration deliveryTimeout, Duration linger);

  LogReader reader(String purpose, Reading reading);

  /** A reader with the bookmarks of a group. */
  LogReader groupReader(String purpose, String group, int recordsPerPoll);

  /**
   * A reader of one task at a time. The log assigns it partitions that no other worker reads, which
   * can change with each poll.
   */
  LogReader taskReader(String workerId);

  /** The offset that the next record will get. */
  CompletableFuture<Long> endOffset(Partition partition);

  CompletableFuture<Map<Partition, Long>> bookmarks(String group);

  CompletableFuture<Void> saveBookmarks(String group, Map<Partition, Long> offsets);

  /**
   * Returns the task that a master repeats every minute to delete old records.
   *
   * @param limit the longest retention of all topics but the journal
   */
  Runnable retention(Optional<Duration> limit);

  /** Reports an outage as DOWN, and never throws for it. Blocks up to 5 s. */
  KafkaStatus status();

  LogRestorer restorer();
}
