package io.trainyard.store;

import io.trainyard.contract.cluster.Health;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cache.ChunkCache;
import io.trainyard.store.cache.WorkerExchange;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.RunHistory;
import io.trainyard.store.table.TokenStore;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All storage that a node uses. In a cluster, this is Kafka, Cassandra and Redis; in the embedded
 * mode, it is SQLite and files. Thread-safe.
 *
 * <p>Both modes use the same error codes: KAFKA_UNAVAILABLE if the log fails, and
 * CASSANDRA_UNAVAILABLE if blobs or tables fail.
 */
public interface Stores extends AutoCloseable {
  /** Creates the tables that do not exist yet. Only a master may call this. */
  void createTables();

  /** Waits until a master has created the tables. */
  void awaitTables(Duration timeout);

  /** The append-only topics: the journal, tasks, heartbeats, metrics and log lines. */
  RecordLog log();

  /** Large immutable values, such as chunks of datasets, checkpoints and models. */
  BlobStore blobs();

  DatasetTable datasets();

  /** The metrics and log lines of runs, kept for longer than the log keeps them. */
  RunHistory history();

  TokenStore tokens();

  ChunkCache cache();

  /** Where the workers of one run leave tasks, parameters and results for each other. */
  WorkerExchange exchange();

  /** Returns a health check for each store. That of the log comes first. */
  List<HealthCheck> healthChecks();

  /** The number of blobs and datasets with a missing replica. */
  int countUnderReplicated();

  /** Returns whether reads may miss recent writes, because replicas are down. */
  boolean isDegraded();

  /**
   * Returns a task that restores missing replicas and counts lost blobs. A master runs it every few
   * seconds.
   */
  Runnable repair(BlobReferences references);

  /**
   * Returns a task that backs up records which have no replicas. A master runs it every few
   * seconds.
   */
  default Runnable backup() {
    return () -> {};
  }

  /** Returns the names of other database files, which may hold records that this one lacks. */
  default List<String> otherDatabases() {
    return List.of();
  }

  /**
   * Returns the name of the mode for {@link Health#mode}. It is for display: no behaviour may
   * depend on it.
   */
  @Nullable String mode();

  @Override
  void close();
}
