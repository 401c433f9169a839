package io.trainyard.node.history;

import io.micrometer.core.instrument.Counter;
import io.trainyard.contract.codec.RecordCodec.Decoded;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decodes records and selects those that the history keeps. Counts and skips foreign records. */
record TelemetryDecoder(Function<String, Counting> counting, Counter skipped) {

  record TelemetryBatch(List<Metric> metrics, List<LogLine> lines) {
    int size() {
      return metrics.size() + lines.size();
    }

    Set<String> runIds() {
      Set<String> runs = new HashSet<>();
      metrics.forEach(point -> runs.add(point.runId()));
      lines.stream().map(LogLine::runId).filter(Objects::nonNull).forEach(runs::add);
      return runs;
    }

    TelemetryBatch withoutRuns(Predicate<String> run) {
      return new TelemetryBatch(
          metrics.stream().filter(point -> !run.test(point.runId())).toList(),
          lines.stream().filter(line -> line.runId() == null || !run.test(line.runId())).toList());
    }
  }

  TelemetryBatch decode(List<LogRecord> records) {
    List<Metric> metrics = new ArrayList<>();
    List<LogLine> lines = new ArrayList<>();
    for (LogRecord record : records) {
      if (record.partition().topic() == Topics.METRICS) {
        decodeRecord(record, Metric.class).ifPresent(metrics::add);
      } else {
        decodeRecord(record, LogLine.class)
            .filter(line -> isKept(line, record.offset()))
            .ifPresent(lines::add);
      }
    }
    return new TelemetryBatch(metrics, lines);
  }

  /** Excludes log lines of the node itself and those that do not count. */
  private boolean isKept(LogLine line, long offset) {
    String runId = line.runId();
    Integer attempt = line.attempt();
    return runId != null && (attempt == null || counting.apply(runId).log(attempt, offset));
  }

  private <T> Optional<T> decodeRecord(LogRecord record, Class<T> type) {
    if (record.decode(type) instanceof Decoded.Ours<T> ours) {
      return Optional.of(ours.value());
    }
    skipped.increment();
    return Optional.empty();
  }
}
