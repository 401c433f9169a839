package io.trainyard.store.move;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.Stores;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The records of one partition. A Kafka that has just started deletes its expired records, also
 * while they are read; the copy then begins after them, too.
 */
final class PartitionPiece implements Piece {
  /** Tasks and heartbeats stay behind: they mean nothing to the nodes that start next. */
  static final List<Partition> MOVED = Partition.allOf(Topics.JOURNAL, Topics.METRICS, Topics.LOGS);

  private static final int USUAL_RECORD_BYTES = 300;
  private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(1);

  private final Partition partition;
  private final long end;
  private final LogRestorer restorer;
  private long first;
  private Fingerprint copied = new Fingerprint();

  private PartitionPiece(Partition partition, LogReader source, LogRestorer restorer) {
    this.partition = partition;
    this.first = firstOffset(source);
    this.end = endOffset(source);
    this.restorer = restorer;
  }

  static List<PartitionPiece> allOf(RecordLog source, LogRestorer restorer) {
    try (LogReader reader = source.reader("move", Reading.CATCH_UP)) {
      reader.assign(MOVED);
      return MOVED.stream()
          .map(partition -> new PartitionPiece(partition, reader, restorer))
          .toList();
    }
  }

  private long firstOffset(LogReader reader) {
    return LogRetry.call(() -> reader.firstOffsets(List.of(partition))).getOrDefault(partition, 0L);
  }

  private long endOffset(LogReader reader) {
    return LogRetry.call(() -> reader.endOffsets(List.of(partition))).getOrDefault(partition, 0L);
  }

  @Override
  public String name() {
    return partition.toString();
  }

  @Override
  public long weight() {
    return (end - first) * USUAL_RECORD_BYTES;
  }

  @Override
  public void copy(Stores from, Stores to) {
    try (LogReader reader = open(from)) {
      while (!copyFromFirst(reader)) {
        first = firstOffset(reader);
      }
    }
  }

  /** Returns false if older records were deleted meanwhile. */
  private boolean copyFromFirst(LogReader reader) {
    restorer.skipTo(partition, first);
    copied = new Fingerprint();
    try {
      read(reader, copied, restorer::append);
      return true;
    } catch (LogException.OffsetGone e) {
      if (firstOffset(reader) == first) {
        throw e;
      }
      return false;
    }
  }

  @Override
  public Fingerprint original(Stores from) {
    return copied;
  }

  @Override
  public void addTo(Fingerprint fingerprint, Stores stores) {
    try (LogReader reader = open(stores)) {
      read(reader, fingerprint, records -> {});
    }
  }

  private LogReader open(Stores stores) {
    LogReader reader = stores.log().reader("move", Reading.CATCH_UP);
    reader.assign(List.of(partition));
    return reader;
  }

  private void read(LogReader reader, Fingerprint fingerprint, Consumer<List<LogRecord>> action) {
    long found = endOffset(reader);
    fingerprint.add(found);
    reader.seek(partition, first);
    while (reader.position(partition) < Math.min(found, end)) {
      List<LogRecord> records = reader.poll(SILENCE_TIMEOUT);
      if (records.isEmpty()) {
        throw new LogException(partition + " gives no more records", null);
      }
      for (LogRecord record : records) {
        NewRecord content = record.content();
        fingerprint.add(
            record.offset(), record.timestamp(), content.key(), content.header(), content.value());
      }
      action.accept(records);
    }
  }
}
