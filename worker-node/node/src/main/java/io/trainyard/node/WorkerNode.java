package io.trainyard.node;

import io.trainyard.engine.runtime.NativeReport;
import io.trainyard.engine.runtime.NativeRuntime;
import io.trainyard.engine.runtime.ProcessMemory;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.config.ScriptOffers;
import io.trainyard.node.dataset.loading.DatasetLoader;
import io.trainyard.node.dataset.loading.DatasetMemoryLimits;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.health.HealthChecks;
import io.trainyard.node.helper.ColocatedWorkers;
import io.trainyard.node.helper.ComputerNames;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.NodeServices;
import io.trainyard.node.http.WebServer;
import io.trainyard.node.metrics.LoadMeter;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import io.trainyard.node.worker.Worker;
import io.trainyard.node.worker.script.MasterSink;
import io.trainyard.node.worker.script.ScriptBackend;
import io.trainyard.node.worker.script.ScriptResources;
import io.trainyard.node.worker.training.EngineTrainingBackend;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and connects the parts of a worker. */
final class WorkerNode {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerNode.class);
  private static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(90);

  private static final int PING_MILLIS = 1000;

  private WorkerNode() {}

  /** Returns once the worker accepts runs. */
  static void start(NodeConfig config, String version, NodeResources nodeResources) {
    NativeRuntime runtime = new NativeRuntime(System.getenv());
    // A worker that starts on demand skips the warm-up, because a run waits for it.
    CompletableFuture<NativeReport> warm =
        CompletableFuture.supplyAsync(
            config.demandFile().isPresent() ? runtime::report : runtime::warmUp,
            DaemonThreads.perTask("native-warm-up"));

    ScriptOffers offers = new ScriptOffers(config.home(), System.getenv());
    NodeInfrastructure shared = NodeInfrastructure.open(config, nodeResources);
    shared.stores().awaitTables(SCHEMA_TIMEOUT);
    DatasetLoader data =
        nodeResources.closeLater(
            "data",
            new DatasetLoader(
                new DatasetCatalog(shared.stores().datasets(), shared.blobs()),
                shared.cache(),
                limits(config.worker()),
                config.dataDir()));
    shared.startWorkerJournal();
    EngineTrainingBackend backend =
        nodeResources.closeLater(
            "training",
            new EngineTrainingBackend(
                new EngineTrainingBackend.TrainingResources(
                    config.nodeId(),
                    new ComputerNames(
                        shared.stores().exchange(),
                        config.nodeId(),
                        config.computer().orElse(config.nodeId())),
                    data,
                    shared.blobs(),
                    shared.telemetry(),
                    shared.meters(),
                    shared.clock(),
                    Executors.newSingleThreadExecutor(DaemonThreads.named("checkpoint")),
                    shared.stores().exchange(),
                    shared.weights()),
                warm.join(),
                neighbours(config, nodeResources)));
    URI address = address(config);
    Worker worker =
        nodeResources.closeLater(
            "worker",
            Worker.announce(
                config.nodeId(),
                address.toString(),
                config.computer(),
                LoadMeter.start(
                        nodeResources.scheduler("load"), config.dataDir(), ProcessMemory::bytes)
                    ::latest,
                shared.log(),
                shared.journal(),
                new ScriptBackend(backend, scripts(config, shared, offers)),
                shared.clock(),
                WorkerNode::exit,
                shared.meters()));
    NodeServices services =
        new NodeServices.WorkerServices(
            shared.health(
                config,
                version,
                HealthChecks.master(() -> pingMaster(config.master().urls())),
                nodeResources),
            shared.kafkaStatus(),
            shared.liveStream(),
            worker::status);
    nodeResources.closeLater(
        "rest", WebServer.start(config, version, services, shared.meters(), HttpLimits.DEFAULTS));
    worker.start();
    worker.open();
    if (config.demandFile().isPresent()) {
      // This comes last, because the start uses all cores and storing a first dataset does not.
      DaemonThreads.start("warm-up", NativeRuntime::warmUpLayers);
    }
  }

  private static ScriptResources scripts(
      NodeConfig config, NodeInfrastructure shared, ScriptOffers offers) {
    return new ScriptResources(
        config.nodeId(),
        config.computer().orElse(config.nodeId()),
        config.home().resolve("cache").resolve("scripts"),
        ScriptWorkspaces.of(config.home()),
        offers,
        shared.blobs()::copyTo,
        runId ->
            new TrainingStart(
                0,
                shared.telemetry().metricsPosition(runId),
                shared.telemetry().logsPosition(runId)),
        workspace -> MasterSink.of(config, workspace),
        config.master().urls().getFirst());
  }

  private static Predicate<String> neighbours(NodeConfig config, NodeResources nodeResources) {
    Optional<Path> file = config.threadsFile();
    if (file.isPresent()) {
      String cluster = config.kafka().clusterId().orElse("");
      try {
        return nodeResources.closeLater(
                "neighbours", ColocatedWorkers.join(file.get(), cluster, config.nodeId()))
            ::anotherWorksFor;
      } catch (IOException e) {
        LOG.warn(
            "cannot write beside {}; workers on the same cores will help this one", file.get(), e);
      }
    }
    return worker -> false;
  }

  private static DatasetMemoryLimits limits(NodeConfig.Worker worker) {
    long usual = DatasetMemoryLimits.defaultHeldBytes(Runtime.getRuntime().maxMemory());
    return new DatasetMemoryLimits(worker.heldBytes().orElse(usual), worker.windowChunks());
  }

  private static URI address(NodeConfig config) {
    return config
        .http()
        .advertisedUrl()
        .orElseGet(() -> URI.create("http://" + config.http().host() + ":" + config.http().port()));
  }

  /**
   * Runs no shutdown hooks: a hook could wait for the thread that hangs, or append events for a run
   * that another worker owns. The supervisor restarts the process.
   */
  private static void exit(String why) {
    LOG.error("ending the process: {}", why);
    Runtime.getRuntime().halt(1);
  }

  /** Requests the small page of the API docs: a master answers it without asking other services. */
  private static void pingMaster(List<URI> masters) throws Exception {
    Exception last = new IllegalStateException("no master is configured");
    for (URI master : masters) {
      try {
        int status = statusOf(master.resolve("/docs"));
        if (status == HttpURLConnection.HTTP_OK) {
          return;
        }
        last = new IllegalStateException(master + " answers " + status);
      } catch (IOException e) {
        last = e;
      }
    }
    throw last;
  }

  /** Avoids Java's HttpClient, which delays the start by loading TLS and all certificates. */
  private static int statusOf(URI page) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
    connection.setConnectTimeout(PING_MILLIS);
    connection.setReadTimeout(PING_MILLIS);
    connection.setInstanceFollowRedirects(false);
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }
}
