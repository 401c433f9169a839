package io.trainyard.node;

import ch.qos.logback.classic.LoggerContext;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.cache.RedisCache;
import io.trainyard.node.cache.RedisSettings;
import io.trainyard.node.config.HostPort;
import io.trainyard.node.config.KafkaClientProperties;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.config.RedisOwner;
import io.trainyard.node.health.CassandraCheck;
import io.trainyard.node.health.HealthCheck;
import io.trainyard.node.health.HealthChecks;
import io.trainyard.node.health.NodeHealth;
import io.trainyard.node.live.JournalRunStates;
import io.trainyard.node.live.LiveStream;
import io.trainyard.node.live.LiveStreamLimits;
import io.trainyard.node.messaging.KafkaClients;
import io.trainyard.node.messaging.KafkaJournal;
import io.trainyard.node.messaging.KafkaLogAppender;
import io.trainyard.node.messaging.KafkaStatusService;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.messaging.TopicSetup;
import io.trainyard.node.metrics.ProcessMetrics;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.store.BlobStore;
import io.trainyard.node.store.CassandraLogin;
import io.trainyard.node.store.CassandraSession;
import io.trainyard.node.store.CassandraSettings;
import io.trainyard.node.store.ReplicationReport;
import io.trainyard.node.weights.LocalWeights;
import io.trainyard.node.weights.WeightsBlobs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services that both roles use: Kafka, Cassandra, Redis and the metrics registry. The starting
 * thread opens it once.
 *
 * @param journalId Kafka's id of the journal topic, unique to this cluster
 */
record NodeInfrastructure(
    Clock clock,
    PrometheusMeterRegistry meters,
    KafkaClients clients,
    KafkaStatusService kafkaStatus,
    String journalId,
    KafkaJournal journal,
    TelemetrySender telemetry,
    LiveStream liveStream,
    CassandraSession cassandra,
    BlobStore blobs,
    RedisCache redis,
    BlobCache cache,
    WeightsSource weights) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeInfrastructure.class);

  /** How long a starting node waits for each service, which may be starting too. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  static NodeInfrastructure open(NodeConfig config, NodeResources nodeResources) {
    deleteOldSnapshots(config);
    PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    nodeResources.closeLater("process metrics", new ProcessMetrics(meters, config.dataDir()));
    CompletableFuture<CassandraSession> opening =
        CompletableFuture.supplyAsync(
            () -> CassandraSession.open(cassandra(config), START_TIMEOUT, meters));
    KafkaClients clients =
        new KafkaClients(
            HostPort.join(config.kafka().bootstrap()),
            config.nodeId(),
            config.kafka().configFile().map(KafkaClientProperties::values).orElse(Map.of()));
    String journalId = ensureTopics(clients, config.kafka());
    Clock clock = Clock.systemUTC();
    TelemetrySender telemetry =
        nodeResources.closeLater("telemetry", new TelemetrySender(clients, meters));
    nodeResources.closeLater("log appender", appender(config, telemetry));
    KafkaStatusService kafka =
        nodeResources.closeLater(
            "kafka status", new KafkaStatusService(clients, config.nodeId(), clock));
    KafkaJournal journal = nodeResources.closeLater("journal", new KafkaJournal(clients));
    LiveStream streams =
        nodeResources.closeLater(
            "live stream",
            new LiveStream(
                clients,
                journalId,
                new JournalRunStates(journal),
                meters,
                LiveStreamLimits.of(config.http().maxStreams())));
    RedisCache redis = nodeResources.closeLater("redis", new RedisCache(redis(config), meters));
    CassandraSession cassandra = nodeResources.closeLater("cassandra", opening.join());
    BlobStore blobs = new BlobStore(cassandra, clock, meters);
    return new NodeInfrastructure(
        clock,
        meters,
        clients,
        kafka,
        journalId,
        journal,
        telemetry,
        streams,
        cassandra,
        blobs,
        redis,
        new BlobCache(redis, blobs, meters),
        new LocalWeights(weightsCache(config), new WeightsBlobs(blobs)));
  }

  /** The folder in which the nodes of this computer keep the files of encoders. */
  static Path weightsCache(NodeConfig config) {
    return config.home().resolve("cache/weights");
  }

  /** Replays the journal to its current end. Listeners must be registered before. */
  void startJournal() {
    await(journal.start());
  }

  /** Like {@link #startJournal}, but leaves out old events that no worker needs. */
  void startWorkerJournal() {
    await(journal.startForWorker());
  }

  private void await(CompletableFuture<RunRegistry> replay) {
    replay.orTimeout(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    liveStream.setFirstJournalOffset(journal.completeFrom());
    liveStream.start();
  }

  /** Starts the health checks of the shared services and one more. */
  NodeHealth health(
      NodeHealth.Identity identity, HealthCheck ownCheck, NodeResources nodeResources) {
    List<HealthCheck> checks =
        List.of(
            HealthChecks.kafka(kafkaStatus),
            HealthChecks.journal(journal::needsUpgrade),
            CassandraCheck.of(cassandra::checkNodes, new ReplicationReport(cassandra)::summarize),
            HealthChecks.redis(this::pingRedis),
            ownCheck);
    return nodeResources
        .closeLater(
            "health", new NodeHealth(identity, cassandra::replicas, checks, System::nanoTime))
        .bindTo(meters);
  }

  private void pingRedis() {
    if (redis.ping().isEmpty()) {
      throw new TrainyardException(ErrorCode.REDIS_UNAVAILABLE, "Redis does not answer.");
    }
  }

  /** Creates missing topics and returns the journal's topic id. */
  private static String ensureTopics(KafkaClients clients, NodeConfig.Kafka kafka) {
    try (Admin admin = clients.admin("topics")) {
      return new TopicSetup(admin, kafka.bootstrap().size(), kafka.clusterId())
          .ensure(START_TIMEOUT);
    }
  }

  /** Earlier versions kept copies of the run registry in these files. */
  static void deleteOldSnapshots(NodeConfig config) {
    for (String ending : List.of(".snapshot", ".snapshot.new")) {
      Path file = config.dataDir().resolve("book-" + config.nodeId() + ending);
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        LOG.atWarn().log("The unused file {} cannot be deleted: {}", file, e.toString());
      }
    }
  }

  private static AutoCloseable appender(NodeConfig config, TelemetrySender telemetry) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    return new KafkaLogAppender(config.nodeId(), telemetry::sendLogLine).install(context);
  }

  private static CassandraSettings cassandra(NodeConfig config) {
    List<InetSocketAddress> contacts =
        config.cassandra().contactPoints().stream()
            .map(point -> new InetSocketAddress(point.host(), point.port()))
            .toList();
    return new CassandraSettings(
        contacts,
        config.cassandra().datacenter(),
        config.cassandra().replicationFactor(),
        config
            .cassandra()
            .username()
            .map(user -> new CassandraLogin(user, config.cassandra().password().orElse("")))
            .orElse(null));
  }

  static RedisSettings redis(NodeConfig config) {
    return new RedisSettings(
        config.redis().uri(),
        RedisSettings.DEFAULT_TIMEOUT,
        config.redis().owner() == RedisOwner.SELF);
  }
}
