package io.trainyard.node.history;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.series.TrainingSeries;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.node.history.SeriesCurve.Segment;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.SeriesTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The curves of one run by name, up to a position in its history. New values stay in memory until
 * {@link #write}. Blocking; not thread-safe; not to be used after a failure.
 */
final class SeriesIndex {
  private static final int MAX_UNWRITTEN = 100_000;

  /** A write replaces two rows for each name, which must be worth it. */
  private static final int UNWRITTEN_PER_NAME = 1_000;

  /** The row that is written last. The attempts and the curves are changed in place. */
  private record Head(
      MetricPosition end,
      long shift,
      long elapsed,
      Map<Integer, Long> highestCounted,
      Map<Integer, Long> lowestRejected,
      Map<String, List<Segment>> curves) {}

  private record Slot(String name, int attempt) {}

  private final SeriesTable table;
  private final String runId;
  private final Head head;
  private final Map<Slot, List<SeriesPoint>> unwritten = new HashMap<>();
  private int unwrittenCount;
  private MetricPosition end;
  private MetricPosition writtenEnd;
  private long shift;

  /** The time of the latest value in milliseconds of the run; -1 before the first. */
  private long elapsed;

  private SeriesIndex(SeriesTable table, String runId, Head head) {
    this.table = table;
    this.runId = runId;
    this.head = head;
    this.end = head.end();
    this.writtenEnd = head.end();
    this.shift = head.shift();
    this.elapsed = head.elapsed();
  }

  static SeriesIndex empty(SeriesTable table, String runId) {
    Head head =
        new Head(
            MetricPosition.START,
            Long.MIN_VALUE,
            -1,
            new HashMap<>(),
            new HashMap<>(),
            new LinkedHashMap<>());
    return new SeriesIndex(table, runId, head);
  }

  static SeriesIndex load(SeriesTable table, String runId) {
    Optional<byte[]> row = table.read(headKey(runId));
    try {
      return row.isEmpty()
          ? empty(table, runId)
          : new SeriesIndex(table, runId, Json.read(row.get(), Head.class));
    } catch (IOException e) {
      throw new StoredSegment.DamagedException(headKey(runId), e);
    }
  }

  private static SeriesTable.Key headKey(String runId) {
    return new SeriesTable.Key(runId, "", -1, 0);
  }

  MetricPosition end() {
    return end;
  }

  /** Whether the same metrics would count if they were added again. */
  boolean agreesWith(Counting counting) {
    return head.highestCounted().entrySet().stream()
            .allMatch(one -> counting.metric(one.getKey(), one.getValue()))
        && head.lowestRejected().entrySet().stream()
            .noneMatch(one -> counting.metric(one.getKey(), one.getValue()));
  }

  /** Adds the next metric of the history. Writes if too many values are in memory. */
  void add(Metric metric, Counting counting) {
    int attempt = metric.attempt();
    shift = attempt == end.attempt() ? shift : Long.MIN_VALUE;
    end = MetricPosition.of(metric);
    if (!counting.metric(attempt, metric.iteration())) {
      head.lowestRejected().merge(attempt, metric.iteration(), Math::min);
      return;
    }
    head.highestCounted().merge(attempt, metric.iteration(), Math::max);
    valuesOf(metric)
        .forEach((name, points) -> {
          // The master admits no more names, but an imported run can have any.
          if (head.curves().size() < ScriptLimits.MAX_NAMES || head.curves().containsKey(name)) {
            append(new Slot(name, attempt), points);
          }
        });
    if (unwrittenCount >= Math.max(MAX_UNWRITTEN, UNWRITTEN_PER_NAME * unwritten.size())) {
      write();
    }
  }

  private static Map<String, List<SeriesPoint>> valuesOf(Metric metric) {
    Map<String, List<SeriesPoint>> named = new LinkedHashMap<>();
    List<ScriptPoint> points =
        metric instanceof Metric.Iteration batch && batch.script() != null
            ? batch.script().points()
            : List.of(
                new ScriptPoint(
                    metric.iteration(), metric.at().toEpochMilli(), TrainingSeries.values(metric)));
    for (ScriptPoint point : points) {
      point
          .values()
          .forEach((name, value) ->
              named
                  .computeIfAbsent(name, _ -> new ArrayList<>())
                  .add(SeriesPoint.logged(point.step(), point.at(), value)));
    }
    return named;
  }

  private void append(Slot slot, List<SeriesPoint> points) {
    // The first value of an attempt comes just after the last one of the attempt before.
    shift = shift == Long.MIN_VALUE ? elapsed + 1 - points.getFirst().at() : shift;
    SeriesExtent extent = SeriesExtent.of(points);
    elapsed = Math.max(elapsed, extent.bounds().maxAt() + shift);
    long logged = points.size();
    long previous = -1;
    boolean ascending = true;
    List<Segment> segments = head.curves().computeIfAbsent(slot.name(), _ -> new ArrayList<>());
    if (!segments.isEmpty() && segments.getLast().attempt() == slot.attempt()) {
      Segment before = segments.removeLast();
      logged += before.logged();
      previous = before.visible().bounds().maxStep();
      ascending = before.ascending();
      extent = before.visible().and(extent);
    } else {
      hideFrom(points.getFirst().step(), slot.name(), segments);
    }
    for (SeriesPoint point : points) {
      ascending &= point.step() > previous;
      previous = point.step();
    }
    segments.add(new Segment(slot.attempt(), logged, shift, ascending, extent));
    unwritten.computeIfAbsent(slot, _ -> new ArrayList<>()).addAll(points);
    unwrittenCount += points.size();
  }

  /** The first value of a name in an attempt hides those of earlier attempts from its step on. */
  private void hideFrom(long step, String name, List<Segment> segments) {
    List<Segment> earlier = List.copyOf(segments);
    segments.clear();
    for (Segment old : earlier) {
      Optional<SeriesExtent> left =
          old.visible().bounds().maxStep() < step
              ? Optional.of(old.visible())
              : extentBefore(step, name, old);
      left.ifPresent(extent ->
          segments.add(
              new Segment(old.attempt(), old.logged(), old.shift(), old.ascending(), extent)));
    }
  }

  private Optional<SeriesExtent> extentBefore(long step, String name, Segment segment) {
    StoredSegment rows = rows(name, segment);
    return IntStream.range(0, rows.parts().size())
        .mapToObj(part -> rows.part(part, 0).stream().filter(point -> point.step() < step).toList())
        .filter(points -> !points.isEmpty())
        .map(SeriesExtent::of)
        .reduce(SeriesExtent::and);
  }

  private StoredSegment rows(String name, Segment segment) {
    List<SeriesPoint> tail =
        List.copyOf(unwritten.getOrDefault(new Slot(name, segment.attempt()), List.of()));
    return new StoredSegment(
        table, runId, name, segment.attempt(), segment.logged() - tail.size(), tail);
  }

  /** The curve does not change with this index, and another thread may read it. */
  Optional<SeriesCurve> curve(String name) {
    return Optional.ofNullable(head.curves().get(name))
        .map(segments -> new SeriesCurve(segments, segment -> rows(name, segment)));
  }

  Map<String, MetricRange> ranges() {
    Map<String, MetricRange> ranges = new LinkedHashMap<>();
    head.curves()
        .forEach((name, segments) -> ranges.put(name, SeriesCurve.extent(segments).range()));
    return Collections.unmodifiableMap(ranges);
  }

  int unwrittenCount() {
    return unwrittenCount;
  }

  boolean isWritten() {
    return end.equals(writtenEnd);
  }

  void write() {
    head.curves()
        .forEach((name, segments) ->
            segments.stream()
                .filter(segment -> unwritten.containsKey(new Slot(name, segment.attempt())))
                .forEach(segment -> rows(name, segment).write()));
    Head now =
        new Head(end, shift, elapsed, head.highestCounted(), head.lowestRejected(), head.curves());
    table.write(headKey(runId), Json.bytes(now));
    unwritten.clear();
    unwrittenCount = 0;
    writtenEnd = end;
  }
}
