package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.table.HistoryTable;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.SeriesTable;
import io.trainyard.store.table.StoredJson;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The run history, with one partition for each run in each table. */
public final class CassandraHistory implements HistoryTable {
  private static final String INSERT_METRIC =
      "INSERT INTO trainyard.run_metrics (run_id, attempt, sequence, point) VALUES (?, ?, ?, ?)";
  private static final String INSERT_LOG =
      "INSERT INTO trainyard.run_logs (run_id, attempt, sequence, node_id, at, line)"
          + " VALUES (?, ?, ?, ?, ?, ?)";
  private static final String SELECT_METRICS =
      "SELECT point FROM trainyard.run_metrics"
          + " WHERE run_id = ? AND (attempt, sequence) > (?, ?) LIMIT ?";
  private static final String SELECT_LOGS =
      "SELECT line FROM trainyard.run_logs WHERE run_id = ? LIMIT ?";
  private static final String SELECT_ATTEMPT_LOGS =
      "SELECT line FROM trainyard.run_logs WHERE run_id = ? AND attempt = ? LIMIT ?";
  private static final String DELETE_METRICS = "DELETE FROM trainyard.run_metrics WHERE run_id = ?";
  private static final String INSERT_SAMPLE =
      "INSERT INTO trainyard.run_metric_samples (run_id, sample) VALUES (?, ?)";
  private static final String SELECT_SAMPLE =
      "SELECT sample FROM trainyard.run_metric_samples WHERE run_id = ?";
  private static final String DELETE_SAMPLE =
      "DELETE FROM trainyard.run_metric_samples WHERE run_id = ?";
  private static final String DELETE_LOGS = "DELETE FROM trainyard.run_logs WHERE run_id = ?";
  private static final String SELECT_ALL_LOGS =
      "SELECT line FROM trainyard.run_logs WHERE run_id = ?";
  private static final String SELECT_RUNS =
      "SELECT DISTINCT run_id FROM trainyard.%s WHERE token(run_id) > ? AND token(run_id) <= ?";

  private final CassandraSession session;
  private final HistoryWriter writer;

  public CassandraHistory(CassandraSession session) {
    this.session = session;
    this.writer = new HistoryWriter(session);
  }

  @Override
  public CompletableFuture<Void> appendMetrics(List<Metric> metrics) {
    return writer.append(
        metrics,
        Metric::runId,
        metric ->
            session.bind(
                INSERT_METRIC,
                metric.runId(),
                metric.attempt(),
                metric.sequence(),
                // Passes the value as a Metric: otherwise its type would be missing in the JSON.
                StoredJson.compact(metric)));
  }

  @Override
  public CompletableFuture<Void> appendLines(List<LogLine> lines) {
    return writer.append(
        lines,
        HistoryTable::runOf,
        line ->
            session.bind(
                INSERT_LOG,
                HistoryTable.runOf(line),
                HistoryTable.attemptOf(line),
                line.sequence(),
                line.nodeId(),
                line.at(),
                Json.text(line)));
  }

  @Override
  public Supplier<List<String>> metrics(String runId, MetricPosition after, int limit) {
    return texts(session.bind(SELECT_METRICS, runId, after.attempt(), after.sequence(), limit));
  }

  @Override
  public List<String> lastLines(String runId, @Nullable Integer attempt, int limit) {
    return texts(
            attempt == null
                ? session.bind(SELECT_LOGS, runId, limit)
                : session.bind(SELECT_ATTEMPT_LOGS, runId, attempt, limit))
        .get();
  }

  /** Sends the query at once. The supplier waits for the first column of its rows. */
  private Supplier<List<String>> texts(BoundStatement query) {
    CompletionStage<QuorumResult<List<Row>>> rows = session.read(query);
    return () -> CassandraSession.await(rows).value().stream().map(CassandraHistory::text).toList();
  }

  private static String text(Row row) {
    return Objects.requireNonNullElse(row.getString(0), "");
  }

  @Override
  public void forEachLine(String runId, Consumer<String> action) {
    session.forEachWithQuorum(
        session.bind(SELECT_ALL_LOGS, runId).setPageSize(CassandraSession.ROWS_PER_PAGE),
        row -> action.accept(text(row)));
  }

  @Override
  public Set<String> runIds() {
    return Stream.of("run_metrics", "run_logs", "run_media")
        .map(SELECT_RUNS::formatted)
        .flatMap(query -> TokenSlices.readAll(session, query, CassandraSession.ROWS_PER_PAGE))
        .map(CassandraHistory::text)
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<byte[]> sample(String runId) {
    return session.readAndWait(SELECT_SAMPLE, runId).value().stream()
        .findFirst()
        .map(row -> row.getByteBuffer("sample"))
        .map(Checksums::toArray);
  }

  @Override
  public void storeSample(String runId, byte[] sample) {
    session.writeAndWait(INSERT_SAMPLE, runId, ByteBuffer.wrap(sample));
  }

  @Override
  public void deleteSample(String runId) {
    session.writeAndWait(DELETE_SAMPLE, runId);
  }

  @Override
  public void remove(String runId) {
    CompletionStage<Boolean> metrics = session.write(session.bind(DELETE_METRICS, runId));
    CompletionStage<Boolean> logs = session.write(session.bind(DELETE_LOGS, runId));
    deleteSample(runId);
    CassandraSession.await(metrics.thenCombine(logs, Boolean::logicalAnd));
  }

  @Override
  public SeriesTable series() {
    return new CassandraSeries(session);
  }

  @Override
  public MediaTable media() {
    return new CassandraMedia(session, writer);
  }
}
