package io.trainyard.node.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.table.MediaTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A log whose history never lags, and that can fail before or after it has written. */
public final class InMemoryTelemetry implements ScriptTelemetry {
  final List<LogLine> lines = new ArrayList<>();
  final List<Metric.Iteration> metrics = new ArrayList<>();
  final InMemoryMedia media = new InMemoryMedia();
  int failAfterMetrics = Integer.MAX_VALUE;

  @Override
  public void append(List<LogLine> newLines, List<Metric.Iteration> newMetrics) {
    lines.addAll(newLines);
    for (Metric.Iteration metric : newMetrics) {
      metrics.add(metric);
      if (metrics.size() == failAfterMetrics) {
        throw new TrainyardException(ErrorCode.KAFKA_UNAVAILABLE, "The answer got lost.");
      }
    }
  }

  @Override
  public ScriptEvent.ScriptStarted start(String runId) {
    return new ScriptEvent.ScriptStarted(
        runId, new StreamPosition(0, metrics.size()), new StreamPosition(0, lines.size()));
  }

  @Override
  public void awaitHistory(String runId) {
    if (runId.equals("broken")) {
      throw new IllegalStateException("The history is broken.");
    }
  }

  @Override
  public List<LogLine> lastLines(String runId, int attempt, int limit) {
    return List.copyOf(lines);
  }

  @Override
  public MediaTable media() {
    return media;
  }

  @Override
  public SeriesSample series(String runId) {
    SeriesSample sample = new SeriesSample();
    metrics.forEach(metric ->
        sample.add(
            metric.attempt(), metric.sequence(), Objects.requireNonNull(metric.script()).points()));
    return sample;
  }

  @Override
  public List<Metric.Iteration> reports(String runId) {
    return metrics.stream()
        .filter(metric -> metric.network() != null || metric.findings() != null)
        .toList();
  }
}
