package io.trainyard.store.table;

import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Stores metrics, log lines and media of runs permanently. The key of a metric is (run, attempt,
 * sequence), so writing it again changes nothing. Safe for use by any thread.
 *
 * <p>It stores every metric that it gets; the journal decides which of them count.
 */
public record RunHistory(HistoryTable table) implements MetricStore {
  /** Metrics that one request reads. Two pages are in memory at once. */
  private static final int METRICS_PER_PAGE = 5_000;

  private static final int FIRST_PAGE = 100;
  private static final int CHARACTERS_PER_PAGE = 8 << 20;

  /**
   * Stores metrics. Blocks only while too many writes are in flight.
   *
   * @return completes when all are stored; fails with a TrainyardException, and then all can be
   *     stored again without harm
   */
  public CompletableFuture<Void> appendMetrics(List<Metric> metrics) {
    return table.appendMetrics(metrics);
  }

  /** Stores log lines as {@link #appendMetrics} does metrics. Skips lines that belong to no run. */
  public CompletableFuture<Void> appendLogs(List<LogLine> lines) {
    return table.appendLines(lines.stream().filter(line -> line.runId() != null).toList());
  }

  /** Requests the next page while the action handles the current one. */
  @Override
  public void forEachMetric(
      String runId, MetricPosition after, Counting counting, Consumer<Metric> action) {
    int wanted = FIRST_PAGE;
    List<String> page = table.metrics(runId, after, wanted).get();
    while (!page.isEmpty()) {
      MetricPosition end = nextPosition(StoredJson.read(page.getLast(), Metric.class), counting);
      boolean last = page.size() < wanted;
      wanted = nextPageSize(page);
      Supplier<List<String>> next = last ? List::of : table.metrics(runId, end, wanted);
      for (String json : page) {
        Metric metric = StoredJson.read(json, Metric.class);
        if (counting.metric(metric.attempt(), metric.iteration())) {
          action.accept(metric);
        }
      }
      page = next.get();
    }
  }

  /** A metric of a script can be a thousand times as large as others. */
  private static int nextPageSize(List<String> page) {
    long mean = 1 + page.stream().mapToLong(String::length).sum() / page.size();
    return (int) Math.min(METRICS_PER_PAGE, Math.max(1, CHARACTERS_PER_PAGE / mean));
  }

  /** If a metric does not count, the rest of its attempt does not count either. */
  private static MetricPosition nextPosition(Metric last, Counting counting) {
    boolean counts = counting.metric(last.attempt(), last.iteration());
    return new MetricPosition(last.attempt(), counts ? last.sequence() : Long.MAX_VALUE);
  }

  @Override
  public Optional<byte[]> sample(String runId) {
    return table.sample(runId);
  }

  @Override
  public void storeSample(String runId, byte[] sample) {
    table.storeSample(runId, sample);
  }

  @Override
  public void deleteSample(String runId) {
    table.deleteSample(runId);
  }

  /** The last lines of a run, oldest first. */
  public LogHistory logs(String runId, int limit) {
    List<String> newest = table.lastLines(runId, null, limit + 1);
    List<LogLine> lines = oldestFirst(newest.subList(0, Math.min(limit, newest.size())));
    return new LogHistory(runId, lines, newest.size() <= limit);
  }

  /** The last lines of one attempt, oldest first. */
  public List<LogLine> lastLines(String runId, int attempt, int limit) {
    return oldestFirst(table.lastLines(runId, attempt, limit));
  }

  private static List<LogLine> oldestFirst(List<String> newestFirst) {
    List<LogLine> lines = new ArrayList<>();
    newestFirst.forEach(json -> lines.add(StoredJson.read(json, LogLine.class)));
    Collections.reverse(lines);
    // The table orders them by sequence, which each helper counts for itself.
    lines.sort(Comparator.comparingInt(HistoryTable::attemptOf).thenComparing(LogLine::at));
    return lines;
  }

  /** All lines of a run, in any order. */
  public void forEachLine(String runId, Consumer<LogLine> action) {
    table.forEachLine(runId, json -> action.accept(StoredJson.read(json, LogLine.class)));
  }

  public Set<String> runIds() {
    return table.runIds();
  }

  public MediaTable media() {
    return table.media();
  }

  public void remove(String runId) {
    table.media().remove(runId);
    table.series().remove(runId);
    table.remove(runId);
  }
}
