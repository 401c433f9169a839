package io.trainyard.node.history;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Gathers the metrics of a running epoch, because each write takes processor time from the
 * training. A log line, which also ends each run, is written at once. For one thread.
 */
final class PendingTelemetry {
  /** About two seconds of a run. */
  private static final int MAX_POLLS = 10;

  private final List<LogRecord> records = new ArrayList<>();
  private int polls;

  /** Adds the records of a poll, and returns whether it is time to write all. */
  boolean add(List<LogRecord> polled) {
    records.addAll(polled);
    return ++polls >= MAX_POLLS
        || polled.isEmpty()
        || records.size() >= HistorySink.MAX_BATCH / 2
        || polled.stream().anyMatch(record -> record.partition().topic() == Topics.LOGS);
  }

  List<LogRecord> take() {
    List<LogRecord> taken = List.copyOf(records);
    records.clear();
    polls = 0;
    return taken;
  }
}
