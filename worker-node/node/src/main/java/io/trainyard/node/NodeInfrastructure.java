package io.trainyard.node;

import ch.qos.logback.classic.LoggerContext;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.config.JoinedWorkers;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.health.HealthChecks;
import io.trainyard.node.health.LogDiagnostics;
import io.trainyard.node.health.NodeHealth;
import io.trainyard.node.live.JournalRunStates;
import io.trainyard.node.live.LiveStream;
import io.trainyard.node.live.LiveStreamLimits;
import io.trainyard.node.messaging.KafkaLogAppender;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.metrics.ProcessMetrics;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.weights.LocalWeights;
import io.trainyard.node.weights.WeightsBlobs;
import io.trainyard.store.HealthCheck;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cache.DiskChunkCache;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What both roles use: the stores, and the readers and writers of their log. Opened once. */
record NodeInfrastructure(
    Clock clock,
    PrometheusMeterRegistry meters,
    Stores stores,
    LogDiagnostics kafkaStatus,
    LogJournal journal,
    TelemetrySender telemetry,
    LiveStream liveStream,
    BlobCache cache,
    WeightsSource weights) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeInfrastructure.class);
  private static final long KEPT_CHUNK_BYTES = 2_000_000_000;

  static NodeInfrastructure open(NodeConfig config, NodeResources nodeResources) {
    deleteOldSnapshots(config);
    PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    nodeResources.closeLater("process metrics", new ProcessMetrics(meters, config.dataDir()));
    Clock clock = Clock.systemUTC();
    Stores stores =
        nodeResources.closeLater("stores", ConfiguredStores.open(config, clock, meters));
    RecordLog log = stores.log();
    TelemetrySender telemetry =
        nodeResources.closeLater("telemetry", new TelemetrySender(log, meters));
    nodeResources.closeLater("log appender", appender(config, telemetry));
    LogJournal journal = nodeResources.closeLater("journal", new LogJournal(log));
    LiveStreamLimits limits = LiveStreamLimits.of(config.http().maxStreams());
    LiveStream streams =
        new LiveStream(log, log.id(), new JournalRunStates(journal), meters, limits);
    return new NodeInfrastructure(
        clock,
        meters,
        stores,
        nodeResources.closeLater("log status", new LogDiagnostics(log, config.nodeId(), clock)),
        journal,
        telemetry,
        nodeResources.closeLater("live stream", streams),
        new BlobCache(
            JoinedWorkers.include(config)
                ? new DiskChunkCache(
                    stores.cache(), config.home().resolve("chunks"), KEPT_CHUNK_BYTES, clock)
                : stores.cache(),
            stores.blobs(),
            meters),
        new LocalWeights(weightsCache(config), new WeightsBlobs(stores.blobs())));
  }

  RecordLog log() {
    return stores.log();
  }

  BlobStore blobs() {
    return stores.blobs();
  }

  /** Returns the folder in which the nodes of this computer keep the files of encoders. */
  static Path weightsCache(NodeConfig config) {
    return config.home().resolve("cache/weights");
  }

  /** Replays the journal to its current end. Listeners must be registered before. */
  void startJournal() {
    await(journal.start());
    liveStream.start();
  }

  /**
   * Like {@link #startJournal}, but leaves out old events that no worker needs. Few clients follow
   * a worker, so it reads the metrics of all runs only once one does.
   */
  void startWorkerJournal() {
    await(journal.startForWorker());
  }

  private void await(CompletableFuture<RunRegistry> replay) {
    replay.orTimeout(ConfiguredStores.START_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    liveStream.setFirstJournalOffset(journal.completeFrom());
  }

  /** Starts the health checks of the stores and the journal, and one more. */
  NodeHealth health(
      NodeConfig config, String version, HealthCheck ownCheck, NodeResources nodeResources) {
    NodeHealth.Identity identity =
        new NodeHealth.Identity(
            config.nodeId(),
            config.role().label(),
            version,
            config.kafka().clusterId().orElse(null),
            stores.mode());
    List<HealthCheck> checks = new ArrayList<>(stores.healthChecks());
    checks.add(1, HealthChecks.journal(journal::needsUpgrade));
    checks.add(ownCheck);
    return nodeResources
        .closeLater("health", new NodeHealth(identity, blobs()::replicas, checks, System::nanoTime))
        .bindTo(meters);
  }

  /** Earlier versions kept copies of the run registry in these files. */
  static void deleteOldSnapshots(NodeConfig config) {
    for (String ending : List.of(".snapshot", ".snapshot.new")) {
      Path file = config.dataDir().resolve("book-" + config.nodeId() + ending);
      try {
        PatientFiles.delete(file);
      } catch (IOException e) {
        LOG.atWarn().log("The unused file {} cannot be deleted: {}", file, e.toString());
      }
    }
  }

  private static AutoCloseable appender(NodeConfig config, TelemetrySender telemetry) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    return new KafkaLogAppender(config.nodeId(), telemetry::sendLogLine).install(context);
  }
}
