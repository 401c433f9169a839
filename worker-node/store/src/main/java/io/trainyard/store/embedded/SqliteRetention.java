package io.trainyard.store.embedded;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the records that are older than their topic keeps them, in short transactions. Metrics
 * and log lines stay until the run history has them.
 *
 * @param limit the longest retention of all topics but the journal
 */
record SqliteRetention(RecordTable table, Optional<Duration> limit, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(SqliteRetention.class);

  /** Leaves the rest to the next tick, so that other writers get their turn. */
  private static final int TRANSACTIONS_PER_TICK = 20;

  void tick() {
    try {
      table.ranges().keySet().forEach(this::deleteExpired);
      repeat(table.database()::shrink);
    } catch (LogException | TrainyardException e) {
      LOG.atInfo().addKeyValue("why", e.getMessage()).log("Old records are deleted later");
    }
  }

  private void deleteExpired(Partition partition) {
    Duration usual = partition.topic().retention();
    if (!usual.isNegative()) {
      Duration kept = limit.filter(max -> max.compareTo(usual) < 0).orElse(usual);
      long before = clock.instant().minus(kept).toEpochMilli();
      long needed = firstNeeded(partition);
      repeat(() -> table.deleteOldest(partition, before, needed));
    }
  }

  /** After a week without a start, even the last lines of a run are old. */
  private long firstNeeded(Partition partition) {
    return partition.topic() == Topics.METRICS || partition.topic() == Topics.LOGS
        ? table.bookmarks(RecordLog.HISTORY_GROUP).getOrDefault(partition, 0L)
        : Long.MAX_VALUE;
  }

  private static void repeat(BooleanSupplier hasMore) {
    int left = TRANSACTIONS_PER_TICK;
    while (left > 0 && hasMore.getAsBoolean()) {
      left--;
    }
  }
}
