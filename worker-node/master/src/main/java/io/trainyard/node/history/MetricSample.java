package io.trainyard.node.history;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.table.MetricPosition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A selection of a run's metrics from which a chart looks as if it had all of them. It keeps all
 * epochs and a limited number of points: when there are more, it doubles the size of the {@link
 * CurveSegment}s. Not thread-safe.
 */
final class MetricSample {
  /** A worker's reports of a run take far less. Those of an imported run are cut off here. */
  private static final int MAX_REPORT_BYTES = 8 << 20;

  private final int maxPoints;
  private final List<CurveSegment> segments = new ArrayList<>();
  private final List<Metric.Epoch> epochs = new ArrayList<>();

  /** The points with statistics or findings. */
  private final List<Metric.Iteration> reports = new ArrayList<>();

  private SeriesSample series = new SeriesSample();
  private long segmentSize = 1;
  private int points;
  private long reportBytes;
  private MetricPosition end = MetricPosition.START;

  MetricSample(int maxPoints) {
    this.maxPoints = maxPoints;
  }

  /** Version 0.5.0 and older stored no reports, and 0.6.0 no series. */
  private record StoredSample(
      long groupSize,
      MetricPosition end,
      List<CurveSegment> groups,
      List<Metric.Epoch> epochs,
      @Nullable List<Metric.Iteration> reports,
      SeriesSample.@Nullable Stored series) {}

  static MetricSample read(byte[] stored, int maxPoints) throws IOException {
    try (GZIPInputStream json = new GZIPInputStream(new ByteArrayInputStream(stored))) {
      StoredSample state = Json.read(json.readAllBytes(), StoredSample.class);
      MetricSample sample = new MetricSample(maxPoints);
      if (state.series() != null && !state.series().hasExtremes()) {
        // An empty sample is filled again from the logged values.
        return sample;
      }
      sample.segmentSize = state.groupSize();
      sample.end = state.end();
      state.groups().forEach(sample::append);
      sample.epochs.addAll(state.epochs());
      sample.reports.addAll(Objects.requireNonNullElse(state.reports(), List.of()));
      sample.reportBytes = Json.bytes(sample.reports).length;
      if (state.series() != null) {
        sample.series = SeriesSample.of(state.series());
      }
      return sample;
    }
  }

  byte[] toBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(
          Json.bytes(
              new StoredSample(segmentSize, end, segments, epochs, reports, series.stored())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  MetricPosition end() {
    return end;
  }

  boolean isNextBatch(Metric metric) {
    return metric instanceof Metric.Iteration point
        && point.script() != null
        && point.sequence() == series.sequence() + 1;
  }

  void add(Metric metric) {
    end = MetricPosition.of(metric);
    if (metric instanceof Metric.Epoch epoch) {
      epochs.add(epoch);
    } else {
      append(CurveSegment.of(setReportAside((Metric.Iteration) metric)));
      shrink();
    }
  }

  /** Returns the point without its statistics and findings, which a chart does not need. */
  private Metric.Iteration setReportAside(Metric.Iteration point) {
    ScriptData script = point.script();
    if (script != null) {
      series.add(point.attempt(), point.sequence(), script.points());
    }
    if ((point.network() != null || point.findings() != null) && reportBytes < MAX_REPORT_BYTES) {
      Metric.Iteration report =
          script == null
              ? point
              : copy(
                  point,
                  point.network(),
                  point.findings(),
                  new ScriptData(List.of(), script.probe(), null, null));
      if (script != null
          && point.network() != null
          && reports.removeIf(it -> it.attempt() < point.attempt())) {
        // A resumed script numbers its measurements from the beginning.
        reportBytes = Json.bytes(reports).length;
      }
      reports.add(report);
      reportBytes += Json.bytes(report).length;
    }
    return copy(point, null, null, null);
  }

  /** Returns the batch of a script with only those values that belong to these curves. */
  static Metric.Iteration shownIn(SeriesSample curves, Metric.Iteration batch) {
    ScriptData data = batch.script();
    if (data == null) {
      return batch;
    }
    List<ScriptPoint> shown = new ArrayList<>();
    for (ScriptPoint point : data.points()) {
      Map<String, Double> values = new LinkedHashMap<>(point.values());
      values.keySet().removeIf(name -> !curves.counts(batch.attempt(), name, point.step()));
      if (!values.isEmpty()) {
        shown.add(new ScriptPoint(point.step(), point.at(), values));
      }
    }
    var rest = new ScriptData(shown, data.probe(), data.loss(), data.validationLoss());
    return copy(batch, batch.network(), batch.findings(), rest);
  }

  private static Metric.Iteration copy(
      Metric.Iteration point,
      @Nullable NetworkSample network,
      @Nullable List<Finding> findings,
      @Nullable ScriptData script) {
    return new Metric.Iteration(
        point.runId(),
        point.attempt(),
        point.sequence(),
        point.workerId(),
        point.epoch(),
        point.epochs(),
        point.iteration(),
        point.totalIterations(),
        point.loss(),
        point.imagesPerSecond(),
        point.at(),
        point.workers(),
        point.accuracy(),
        point.load(),
        point.contributions(),
        point.learningRate(),
        network,
        findings,
        script);
  }

  SeriesSample series() {
    return series;
  }

  List<Metric.Iteration> reports() {
    return List.copyOf(reports);
  }

  private void append(CurveSegment next) {
    int last = segments.size() - 1;
    if (last >= 0 && segments.get(last).size() + next.size() <= segmentSize) {
      CurveSegment merged = segments.get(last).merge(next);
      points += merged.points().size() - segments.get(last).points().size();
      segments.set(last, merged);
    } else {
      points += next.points().size();
      segments.add(next);
    }
  }

  private void shrink() {
    while (points > maxPoints && segments.size() > 1) {
      List<CurveSegment> smaller = List.copyOf(segments);
      segments.clear();
      points = 0;
      segmentSize *= 2;
      smaller.forEach(this::append);
    }
  }

  /**
   * Removes metrics that do not count any more, and everything after them, so that {@link #end} is
   * the position from which to read again.
   */
  void removeUncounted(Counting counting) {
    epochs.removeIf(epoch -> !counting.metric(epoch.attempt(), epoch.iteration()));
    int counted = 0;
    while (counted < segments.size() && segments.get(counted).counts(counting)) {
      counted++;
    }
    if (counted < segments.size() && series.sequence() > 0) {
      // What an attempt of a script has hidden comes back only by reading everything again.
      counted = 0;
      series = new SeriesSample();
    }
    if (counted < segments.size()) {
      Metric.Iteration first = segments.get(counted).points().get(0);
      end = new MetricPosition(first.attempt(), first.sequence() - 1);
      epochs.removeIf(end::isBefore);
      reports.removeIf(end::isBefore);
      reportBytes = Json.bytes(reports).length;
      List<CurveSegment> removed = segments.subList(counted, segments.size());
      points -= removed.stream().mapToInt(segment -> segment.points().size()).sum();
      removed.clear();
    }
  }

  /** Returns all epochs and at most {@code max} points, in order; {@code max} is at least 10. */
  List<Metric> metrics(int max) {
    MetricSample smaller = new MetricSample(max);
    smaller.segmentSize = segmentSize;
    segments.forEach(smaller::append);
    smaller.shrink();
    List<Metric> all = new ArrayList<>(epochs);
    smaller.segments.forEach(segment -> all.addAll(segment.points()));
    all.sort(Comparator.comparingInt(Metric::attempt).thenComparingLong(Metric::sequence));
    return all;
  }
}
