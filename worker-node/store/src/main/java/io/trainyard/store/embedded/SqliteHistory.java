package io.trainyard.store.embedded;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.table.HistoryTable;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.SeriesTable;
import io.trainyard.store.table.StoredJson;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the run history in tables. No write waits for the disk: a power cut that loses it also
 * loses the later bookmark, so the records are copied again.
 */
record SqliteHistory(Database database) implements HistoryTable {
  private static final String LINES = "SELECT line FROM run_logs WHERE run_id = ?";
  private static final String NEWEST_FIRST = " ORDER BY attempt DESC, sequence DESC, node_id, at";

  @Override
  public CompletableFuture<Void> appendMetrics(List<Metric> metrics) {
    return append(
        "REPLACE INTO run_metrics VALUES (?, ?, ?, ?)",
        metrics.stream()
            .map(m -> new Object[] {m.runId(), m.attempt(), m.sequence(), StoredJson.compact(m)})
            .toList());
  }

  @Override
  public CompletableFuture<Void> appendLines(List<LogLine> lines) {
    return append(
        "REPLACE INTO run_logs VALUES (?, ?, ?, ?, ?, ?)",
        lines.stream().map(SqliteHistory::values).toList());
  }

  private static Object[] values(LogLine line) {
    return new Object[] {
      HistoryTable.runOf(line),
      HistoryTable.attemptOf(line),
      line.sequence(),
      line.nodeId(),
      line.at().toEpochMilli(),
      Json.text(line)
    };
  }

  private CompletableFuture<Void> append(String insert, List<Object[]> rows) {
    try {
      if (!rows.isEmpty()) {
        database.change(
            Durability.LATER,
            sql -> {
              for (Object[] row : rows) {
                sql.update(insert, row);
              }
            });
      }
      return CompletableFuture.completedFuture(null);
    } catch (TrainyardException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public Supplier<List<String>> metrics(String runId, MetricPosition after, int limit) {
    return () ->
        texts(
            "SELECT point FROM run_metrics WHERE run_id = ? AND (attempt, sequence) > (?, ?)"
                + " ORDER BY attempt, sequence LIMIT ?",
            runId,
            after.attempt(),
            after.sequence(),
            limit);
  }

  @Override
  public List<String> lastLines(String runId, @Nullable Integer attempt, int limit) {
    return attempt == null
        ? texts(LINES + NEWEST_FIRST + " LIMIT ?", runId, limit)
        : texts(LINES + " AND attempt = ?" + NEWEST_FIRST + " LIMIT ?", runId, attempt, limit);
  }

  @Override
  public void forEachLine(String runId, Consumer<String> action) {
    Line last = new Line(Integer.MAX_VALUE, Long.MAX_VALUE, "", 0, "");
    for (List<Line> page = after(runId, last); !page.isEmpty(); page = after(runId, last)) {
      page.forEach(line -> action.accept(line.text));
      last = page.getLast();
    }
  }

  private record Line(int attempt, long sequence, String node, long at, String text) {}

  /** Reads in pages, because SQLite cannot reuse its write-ahead log while a query is open. */
  private List<Line> after(String runId, Line last) {
    return database.query(
        "SELECT attempt, sequence, node_id, at, line FROM run_logs"
            + " WHERE run_id = ?1 AND (attempt, sequence) <= (?2, ?3)"
            + " AND ((attempt, sequence) < (?2, ?3) OR (node_id, at) > (?4, ?5))"
            + NEWEST_FIRST
            + " LIMIT 1000",
        r -> new Line(r.getInt(1), r.getLong(2), r.getString(3), r.getLong(4), r.getString(5)),
        runId,
        last.attempt,
        last.sequence,
        last.node,
        last.at);
  }

  @Override
  public Optional<byte[]> sample(String runId) {
    return database.read(sql ->
        sql.first(
            "SELECT sample FROM run_metric_samples WHERE run_id = ?", r -> r.getBytes(1), runId));
  }

  @Override
  public void storeSample(String runId, byte[] sample) {
    database.update(
        Durability.LATER, "REPLACE INTO run_metric_samples VALUES (?, ?)", runId, sample);
  }

  @Override
  public void deleteSample(String runId) {
    delete(runId, "run_metric_samples");
  }

  @Override
  public SeriesTable series() {
    return new SqliteSeries(database);
  }

  @Override
  public MediaTable media() {
    return new SqliteMedia(database);
  }

  @Override
  public void remove(String runId) {
    delete(runId, "run_metrics", "run_logs", "run_metric_samples");
  }

  private void delete(String runId, String... tables) {
    database.change(
        Durability.AT_ONCE,
        sql -> {
          for (String table : tables) {
            sql.update("DELETE FROM " + table + " WHERE run_id = ?", runId);
          }
        });
  }

  @Override
  public Set<String> runIds() {
    return Set.copyOf(
        texts(
            "SELECT run_id FROM run_metrics UNION SELECT run_id FROM run_logs UNION SELECT run_id FROM run_media"));
  }

  private List<String> texts(String query, Object... values) {
    return database.query(query, row -> row.getString(1), values);
  }
}
