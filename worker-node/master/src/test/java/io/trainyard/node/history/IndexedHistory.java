package io.trainyard.node.history;

import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.MetricStore;
import io.trainyard.store.table.SeriesTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The history and the index of the run "run" in memory, which several masters can share. */
final class IndexedHistory implements MetricStore, SeriesTable {
  final RunScenario scenario = new RunScenario().tracked("run");
  final List<Metric> metrics = new ArrayList<>();
  final Map<Key, byte[]> rows = new HashMap<>();
  final List<Key> readRows = new ArrayList<>();
  private final List<SeriesService> masters = new ArrayList<>();
  Counting counting = Counting.EVERYTHING;
  Instant now = Instant.EPOCH;
  Runnable onAwait = () -> {};
  Predicate<Key> writable = _ -> true;
  boolean removed;
  int readMetrics;

  SeriesService startMaster() {
    var sources =
        new IndexedRun.Sources(
            this, this, _ -> counting, _ -> removed, _ -> onAwait.run(), () -> now);
    masters.add(new SeriesService(sources, scenario::registry, _ -> {}, Runnable::run));
    return masters.getLast();
  }

  void log(int attempt, List<ScriptPoint> points) {
    log(
        attempt,
        1 + metrics.stream().filter(metric -> metric.attempt() == attempt).count(),
        points);
  }

  void log(int attempt, long sequence, List<ScriptPoint> points) {
    ScriptData data = new ScriptData(points, null, null, null);
    long step = points.getLast().step();
    store(
        new Metric.Iteration(
            "run", attempt, sequence, "w", 1, 1, step, 0, 0, 0, now, null, null, null, null, null,
            null, null, data));
  }

  void store(Metric metric) {
    metrics.add(metric);
    metrics.sort(Comparator.comparingInt(Metric::attempt).thenComparingLong(Metric::sequence));
    masters.forEach(master -> master.onMetricsStored(List.of(metric)));
  }

  /** Lets the master catch up, and then write. */
  void flush(SeriesService master) {
    master.refresh();
    now = now.plusSeconds(60);
    master.refresh();
  }

  @Override
  public void forEachMetric(
      String runId, MetricPosition after, Counting rule, Consumer<Metric> action) {
    List<Metric> later = metrics.stream().filter(after::isBefore).toList();
    readMetrics += later.size();
    later.forEach(action);
  }

  @Override
  public Optional<byte[]> read(Key key) {
    readRows.add(key);
    return Optional.ofNullable(rows.get(key));
  }

  @Override
  public void write(Key key, byte[] content) {
    if (writable.test(key)) {
      rows.put(key, content);
    }
  }

  @Override
  public void remove(String runId) {
    rows.clear();
  }

  @Override
  public Optional<byte[]> sample(String runId) {
    throw new AssertionError("the index does not use samples");
  }

  @Override
  public void storeSample(String runId, byte[] sample) {
    throw new AssertionError("the index does not use samples");
  }

  @Override
  public void deleteSample(String runId) {
    throw new AssertionError("the index does not use samples");
  }
}
