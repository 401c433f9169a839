package io.trainyard.node.live;

import io.micrometer.core.instrument.Counter;
import io.trainyard.contract.codec.RecordCodec.Decoded;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogRecord;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts records of metrics and log lines to stream events; skips those that are foreign or do
 * not count. Writes the JSON again, so that line breaks of a sender cannot reach a stream.
 * Thread-safe.
 */
record LiveEventDecoder(JournalRunStates states, Counter skipped) {

  Optional<LiveEvent> decode(int source, LogRecord record) {
    return record.partition().topic() == Topics.METRICS
        ? metric(source, record)
        : log(source, record);
  }

  private Optional<LiveEvent> metric(int source, LogRecord record) {
    return decodeOurs(record, Metric.class)
        .map(m -> event(source, record, m.runId(), LiveEventJson.METRIC, m, () -> counts(m)))
        .filter(event -> event.stillCounts().getAsBoolean());
  }

  private Optional<LiveEvent> log(int source, LogRecord record) {
    return decodeOurs(record, LogLine.class)
        .map(l -> event(source, record, l.runId(), null, l, () -> counts(l, record.offset())))
        .filter(event -> event.stillCounts().getAsBoolean());
  }

  private boolean counts(Metric point) {
    return states.counting(point.runId()).metric(point.attempt(), point.iteration());
  }

  private boolean counts(LogLine line, long offset) {
    String runId = line.runId();
    Integer attempt = line.attempt();
    return runId == null || attempt == null || states.counting(runId).log(attempt, offset);
  }

  private <T> Optional<T> decodeOurs(LogRecord record, Class<T> type) {
    if (record.decode(type) instanceof Decoded.Ours<T> ours) {
      return Optional.of(ours.value());
    }
    skipped.increment();
    return Optional.empty();
  }

  private static LiveEvent event(
      int source,
      LogRecord record,
      @Nullable String runId,
      @Nullable String name,
      Object value,
      BooleanSupplier stillCounts) {
    return new LiveEvent(
        source,
        record.offset() + 1,
        runId,
        record.timestamp(),
        name,
        () -> LiveEventJson.of(value),
        false,
        stillCounts);
  }
}
