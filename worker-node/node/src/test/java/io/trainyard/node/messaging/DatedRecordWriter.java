package io.trainyard.node.messaging;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes records with times in the past, which the log otherwise replaces by its own. Nothing else
 * may write to these topics in the meantime. For one thread.
 */
final class DatedRecordWriter implements AutoCloseable {
  private static final int BATCH = 5_000;

  private final RecordLog log;
  private final LogRestorer restorer;
  private final Map<Partition, Long> ends = new HashMap<>();
  private final List<LogRecord> batch = new ArrayList<>();

  DatedRecordWriter(RecordLog log) {
    this.log = log;
    this.restorer = log.restorer();
  }

  /** Returns the offset of the event. */
  long append(Instant at, JournalEvent event) {
    String key = event instanceof RunEvent ofRun ? ofRun.runId() : null;
    return send(at, RecordEncoder.encode(Partition.JOURNAL, key, event));
  }

  /** Sends a metric or log line of a run. */
  void send(Topics topic, String runId, Instant at, Object value) {
    send(at, RecordEncoder.encode(Partition.ofKey(topic, runId), runId, value));
  }

  /** The position of the next metric or log line of a run. */
  StreamPosition position(Topics topic, String runId) {
    Partition partition = Partition.ofKey(topic, runId);
    return new StreamPosition(partition.number(), end(partition));
  }

  private long end(Partition partition) {
    return ends.computeIfAbsent(partition, unknown -> log.endOffset(unknown).join());
  }

  private long send(Instant at, NewRecord record) {
    long offset = end(record.partition());
    ends.put(record.partition(), offset + 1);
    batch.add(new LogRecord(offset, at.toEpochMilli(), record));
    if (batch.size() == BATCH) {
      restorer.append(batch);
      batch.clear();
    }
    return offset;
  }

  /** Waits for all records. */
  @Override
  public void close() {
    restorer.append(batch);
    restorer.close();
  }
}
