package io.trainyard.store.testing;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cluster.ClusterSettings;
import io.trainyard.store.cluster.ClusterStores;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The shared Kafka, Cassandra and Redis. For one thread. */
public final class ClusterTestStores implements TestStores {
  private final RealServices services;
  private @Nullable CassandraSession session;
  private @Nullable Stores stores;

  public ClusterTestStores(RealServices services) {
    this.services = services;
  }

  private CassandraSession session() {
    if (session == null) {
      session = services.cassandra(new SimpleMeterRegistry());
    }
    return session;
  }

  @Override
  public Stores stores() {
    if (stores == null) {
      Duration limit = Duration.ofSeconds(30);
      ClusterSettings settings =
          new ClusterSettings(
              services.kafka().clients(),
              Optional.empty(),
              services.cassandraSettings(),
              services.redisSettings(limit));
      stores = ClusterStores.open(settings, limit, Clock.systemUTC(), new SimpleMeterRegistry());
      stores.createTables();
    }
    return stores;
  }

  @Override
  public RecordLog emptyLog() {
    closeStores();
    return services.kafka().reset().log();
  }

  @Override
  public Stores empty() {
    var _ = emptyLog();
    emptyBlobs();
    CassandraTables.truncate(session(), "datasets");
    CassandraTables.truncateIfUsed(
        session(),
        "run_metrics",
        "run_metric_samples",
        "run_series",
        "run_logs",
        "run_media",
        "run_media_entries",
        "predict_tokens");
    return stores();
  }

  @Override
  public void emptyBlobs() {
    CassandraTables.truncate(session(), "blobs", "blob_parts", "under_replicated");
    CassandraTables.truncateIfUsed(session(), "embeddings");
  }

  @Override
  public BlobStore blobs(Clock clock, MeterRegistry meters) {
    return CassandraTables.blobs(session(), clock, meters);
  }

  @Override
  public void damage(String blobId) {
    CassandraTables.flip(session(), blobId, 0, true);
  }

  @Override
  public void deleteBefore(Partition partition, long offset) {
    TopicPartition where = new TopicPartition(partition.topic().topicName(), partition.number());
    try (Admin admin = services.kafka().clients().admin("delete")) {
      var deleted = admin.deleteRecords(Map.of(where, RecordsToDelete.beforeOffset(offset)));
      deleted.all().toCompletionStage().toCompletableFuture().join();
    }
  }

  private void closeStores() {
    if (stores != null) {
      stores.close();
      stores = null;
    }
  }

  @Override
  public void close() {
    closeStores();
    if (session != null) {
      session.close();
    }
  }

  @Override
  public String toString() {
    return "cluster";
  }
}
