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
 * Everything in which a node keeps its state: the services of a cluster, or the files of the
 * embedded mode. Thread-safe.
 *
 * <p>Both kinds fail with the same released error codes: KAFKA_UNAVAILABLE stands for the log, and
 * CASSANDRA_UNAVAILABLE for blobs and tables.
 */
public interface Stores extends AutoCloseable {
  /** Creates missing tables. Only a master may. */
  void createTables();

  /** Waits for the tables that a master creates. */
  void awaitTables(Duration timeout);

  RecordLog log();

  BlobStore blobs();

  DatasetTable datasets();

  RunHistory history();

  TokenStore tokens();

  ChunkCache cache();

  WorkerExchange exchange();

  /** Returns the checks of all stores, beginning with that of the log. */
  List<HealthCheck> healthChecks();

  /** The number of blobs and datasets with a missing replica. */
  int countUnderReplicated();

  /** Returns whether answers may lack recent writes, because replicas are down. */
  boolean isDegraded();

  /** Returns what a master repeats every few seconds to restore replicas and count lost blobs. */
  Runnable repair(BlobReferences references);

  /** Returns a task that a master repeats every few seconds to copy records without replicas. */
  default Runnable backup() {
    return () -> {};
  }

  /** Returns the names of other database files, which may hold records that this one lacks. */
  default List<String> otherDatabases() {
    return List.of();
  }

  /** Returns the text for {@link Health#mode}. Only descriptions may depend on it. */
  @Nullable String mode();

  @Override
  void close();
}
