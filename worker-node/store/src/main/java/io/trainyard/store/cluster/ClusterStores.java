package io.trainyard.store.cluster;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.HealthCheck;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cache.CheckedExchange;
import io.trainyard.store.cache.ChunkCache;
import io.trainyard.store.cache.WorkerExchange;
import io.trainyard.store.cassandra.CassandraBlobs;
import io.trainyard.store.cassandra.CassandraCheck;
import io.trainyard.store.cassandra.CassandraDatasets;
import io.trainyard.store.cassandra.CassandraEmbeddings;
import io.trainyard.store.cassandra.CassandraHistory;
import io.trainyard.store.cassandra.MissingReplicaRepair;
import io.trainyard.store.cassandra.ReplicationReport;
import io.trainyard.store.cassandra.TokenTable;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.kafka.KafkaCheck;
import io.trainyard.store.kafka.KafkaLog;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.redis.RedisCache;
import io.trainyard.store.redis.RedisExchange;
import io.trainyard.store.redis.RedisSettings;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.RunHistory;
import io.trainyard.store.table.TokenStore;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The log in Kafka, blobs and tables in Cassandra, and the cache and the exchange in Redis. */
public final class ClusterStores implements Stores {
  private final KafkaLog log;
  private final CassandraSession cassandra;
  private final RedisCache cache;
  private final RedisExchange exchange;
  private final CassandraBlobs storage;
  private final BlobStore blobs;
  private final CassandraDatasets datasets;
  private final RunHistory history;
  private final MeterRegistry meters;

  private ClusterStores(
      KafkaLog log,
      RedisSettings redis,
      CompletableFuture<CassandraSession> opening,
      Clock clock,
      MeterRegistry meters) {
    this.log = log;
    this.cache = new RedisCache(redis, meters);
    this.exchange = new RedisExchange(redis);
    this.cassandra = opening.join();
    this.storage = new CassandraBlobs(cassandra, clock, meters);
    this.blobs = new BlobStore(storage, new CassandraEmbeddings(cassandra), clock, meters);
    this.datasets = new CassandraDatasets(cassandra);
    this.history = new RunHistory(new CassandraHistory(cassandra));
    this.meters = meters;
  }

  /**
   * Connects to the services.
   *
   * @param timeout how long to wait for each service, which may be starting too
   */
  public static Stores open(
      ClusterSettings settings, Duration timeout, Clock clock, MeterRegistry meters) {
    CompletableFuture<CassandraSession> opening =
        CompletableFuture.supplyAsync(
            () -> CassandraSession.open(settings.cassandra(), timeout, meters),
            DaemonThreads.perTask("cassandra-connect"));
    KafkaLog log = KafkaLog.open(settings.kafka(), settings.kafkaClusterId(), timeout);
    return new ClusterStores(log, settings.redis(), opening, clock, meters);
  }

  @Override
  public void createTables() {
    cassandra.createSchema();
  }

  @Override
  public void awaitTables(Duration timeout) {
    cassandra.awaitSchema(timeout);
  }

  @Override
  public RecordLog log() {
    return log;
  }

  @Override
  public BlobStore blobs() {
    return blobs;
  }

  @Override
  public DatasetTable datasets() {
    return datasets;
  }

  @Override
  public RunHistory history() {
    return history;
  }

  @Override
  public TokenStore tokens() {
    return new TokenTable(cassandra);
  }

  @Override
  public ChunkCache cache() {
    return cache;
  }

  @Override
  public WorkerExchange exchange() {
    return new CheckedExchange(exchange);
  }

  @Override
  public List<HealthCheck> healthChecks() {
    return List.of(
        KafkaCheck.of(log::status),
        CassandraCheck.of(cassandra::checkNodes, new ReplicationReport(cassandra)::summarize),
        HealthCheck.ofPing("redis", ReasonCode.REDIS_DOWN, this::pingRedis));
  }

  private void pingRedis() {
    if (cache.ping().isEmpty()) {
      throw new TrainyardException(ErrorCode.REDIS_UNAVAILABLE, "Redis does not answer.");
    }
  }

  @Override
  public int countUnderReplicated() {
    return new ReplicationReport(cassandra).summarize(cassandra.checkNodes()).underReplicated();
  }

  @Override
  public boolean isDegraded() {
    return cassandra.isDegraded();
  }

  @Override
  public Runnable repair(BlobReferences references) {
    return new MissingReplicaRepair(
            cassandra, storage, datasets, references, meters, System::nanoTime)
        ::tick;
  }

  @Override
  public @Nullable String mode() {
    return null;
  }

  @Override
  public void close() {
    try (log;
        cache;
        cassandra) {
      exchange.close();
    }
  }
}
