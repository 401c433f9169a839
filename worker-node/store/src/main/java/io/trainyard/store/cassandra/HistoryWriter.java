package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import io.trainyard.store.cassandra.session.CassandraFailures;
import io.trainyard.store.cassandra.session.CassandraSession;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Writes rows of the run history in batches. Blocks while too many are in flight. Thread-safe. */
final class HistoryWriter {
  /** Rows of one run that one request writes. With the largest pictures, 48 exceed its limit. */
  private static final int ROWS_PER_BATCH = 40;

  private static final int MAX_BATCHES_IN_FLIGHT = 16;

  private final CassandraSession session;
  private final Semaphore inFlight = new Semaphore(MAX_BATCHES_IN_FLIGHT);

  HistoryWriter(CassandraSession session) {
    this.session = session;
  }

  <T> CompletableFuture<Void> append(
      List<T> values, Function<T, String> runOf, Function<T, BoundStatement> insert) {
    Map<String, List<BoundStatement>> byRun = new LinkedHashMap<>();
    for (T value : values) {
      byRun.computeIfAbsent(runOf.apply(value), run -> new ArrayList<>()).add(insert.apply(value));
    }
    List<CompletableFuture<Boolean>> writes = new ArrayList<>();
    for (List<BoundStatement> ofRun : byRun.values()) {
      for (int from = 0; from < ofRun.size(); from += ROWS_PER_BATCH) {
        writes.add(write(ofRun.subList(from, Math.min(from + ROWS_PER_BATCH, ofRun.size()))));
      }
    }
    return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new))
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(CassandraFailures.toTrainyardException(failure)));
  }

  /** All rows are in one partition, so the batch is one write for the coordinator. */
  private CompletableFuture<Boolean> write(List<BoundStatement> ofOneRun) {
    BatchStatement batch =
        BatchStatement.newInstance(DefaultBatchType.UNLOGGED).addAll(ofOneRun).setIdempotent(true);
    inFlight.acquireUninterruptibly();
    return session
        .write(batch)
        .whenComplete((done, failure) -> inFlight.release())
        .toCompletableFuture();
  }
}
