package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.Mode;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.store.blob.BlobStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.pollinterval.PollInterval;
import org.jspecify.annotations.Nullable;

/** A local cluster or an embedded mode that fault tests break, with clients that observe it. */
final class FaultTestCluster implements ObservedCluster {
  static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Quick at first. A long wait must not take the processor from what it waits for. */
  static final PollInterval POLLS = (count, last) -> Duration.ofMillis(count < 20 ? 100 : 250);

  private static final Map<Mode, FaultTestCluster> SHARED = new EnumMap<>(Mode.class);
  private static final Set<Mode> FAILED = EnumSet.noneOf(Mode.class);

  private final TestCluster cluster;
  private final Mode mode;
  private final ClusterProcesses clusterProcesses;
  private final Map<TaskRequest, String> undisturbedModels = new HashMap<>();
  private final Map<@Nullable Integer, ReferenceRun> referenceRuns = new HashMap<>();
  private final ResourceUsage baseLine;

  // Replaced at a restart.
  private TrainyardClient client;
  private @Nullable StoreObserver stores;

  FaultTestCluster(TestCluster cluster) {
    this.cluster = cluster;
    this.clusterProcesses = new ClusterProcesses(cluster.home());
    this.mode = clusterProcesses.status().isEmbedded() ? Mode.EMBEDDED : Mode.CLUSTER;
    connect();
    cluster.beforeClose(this::disconnect);
    awaitIdle();
    SmallDigitsDataset.storeIn(cluster.home());
    addDigits(FaultTasks.FEW_DIGITS, 5);
    this.baseLine = usageAfterOneRunPerWorker();
  }

  /** Measured after each worker has trained once. */
  private ResourceUsage usageAfterOneRunPerWorker() {
    List<String> runs =
        Stream.generate(() -> submit(FaultTasks.warmUp()))
            .limit(Math.max(1, clusterProcesses.namesStartingWith("worker-").size()))
            .toList();
    runs.forEach(this::awaitEnd);
    awaitIdle();
    return ResourceUsage.of(this);
  }

  /** The full cluster or the embedded mode that most fault tests share; starts it if needed. */
  static synchronized FaultTestCluster shared(Mode mode) {
    FaultTestCluster shared = SHARED.get(mode);
    if (shared == null || !shared.cluster.isOpen()) {
      if (!FAILED.add(mode)) {
        throw new IllegalStateException(mode + " did not start before.");
      }
      // Without held data, the worker reads the files in every epoch.
      shared =
          new FaultTestCluster(
              mode == Mode.CLUSTER
                  ? TestCluster.sharedFull()
                  : TestCluster.embedded(Map.of("TRAINYARD_WORKER_HELD_BYTES", "0")));
      SHARED.put(mode, shared);
      FAILED.remove(mode);
    }
    return shared;
  }

  private void connect() {
    List<URI> masters = cluster.services(ServiceKind.MASTER).stream().map(URI::create).toList();
    client = new TrainyardClient(ClientConfig.of(masters, token()));
    stores =
        isEmbedded() ? StoreObserver.OfFiles.open(cluster) : StoreObserver.OfServices.open(cluster);
  }

  private void disconnect() {
    if (stores != null) {
      stores.close();
      stores = null;
    }
  }

  private StoreObserver stores() {
    return Objects.requireNonNull(stores, "not connected");
  }

  boolean isEmbedded() {
    return mode == Mode.EMBEDDED;
  }

  FaultMeasurement measure(String fault) {
    return new FaultMeasurement(isEmbedded() ? fault + " (embedded)" : fault);
  }

  @Override
  public String token() {
    try {
      return Files.readString(cluster.home().resolve("token")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills all processes at once, the supervisor first. */
  void killAll() {
    if (isEmbedded()) {
      // As the last user of the database, this process would recover it in place of the nodes.
      disconnect();
    }
    clusterProcesses.killAll();
  }

  /** Starts again after all processes have ended; a cluster as a full one. Addresses may change. */
  void restart() {
    disconnect();
    if (isEmbedded()) {
      cluster.succeed("start");
    } else {
      cluster.succeed("up", "--full", "--detach");
    }
    connect();
  }

  /**
   * The supervisor waits longer after each exit of a process. In a cluster another worker takes
   * over meanwhile; in the embedded mode, a test would measure the faults of the tests before it.
   */
  void forgetEarlierExits() {
    if (isEmbedded()
        && clusterProcesses.status().services().stream()
            .anyMatch(service -> service.restarts() > 1)) {
      cluster.succeed("down");
      restart();
    }
  }

  @Override
  public TestCluster cluster() {
    return cluster;
  }

  @Override
  public ClusterProcesses processes() {
    return clusterProcesses;
  }

  /** The resources that the nodes used before the first fault. */
  ResourceUsage baseLine() {
    return baseLine;
  }

  @Override
  public TrainyardClient client() {
    return client;
  }

  RunsClient runs() {
    return client().runs();
  }

  JournalObserver journal() {
    return stores().journal();
  }

  BlobStore blobs() {
    return stores().blobs();
  }

  EmbeddingRows embeddings() {
    return new EmbeddingRows(((StoreObserver.OfServices) stores()).cassandra().driver());
  }

  /** A run that goes on for some seconds after its first checkpoint. */
  ReferenceRun referenceRun(@Nullable Integer workers) {
    return referenceRuns.computeIfAbsent(
        workers,
        _ ->
            ReferenceRun.lasting(
                Duration.ofSeconds(10), 8, epochs -> FaultTasks.small(epochs, workers), runs()));
  }

  /** Uploads a new dataset of digits. */
  void addDigits(String name, long seed) {
    Path folder = cluster.home().resolve(name);
    client().datasets().add(SmallDigitsDataset.in(folder, name, 2_000, seed), (sent, of) -> {});
  }

  /** The metrics of a node in the format of Prometheus. */
  String metricsOf(String node) {
    ClientConfig config = ClientConfig.of(List.of(clusterProcesses.address(node)), token());
    return new TrainyardClient(config).cluster().metrics();
  }

  /** The health of a service as the master reports it. */
  Health.Dependency health(String service) {
    return client().cluster().health().dependencies().stream()
        .filter(dependency -> dependency.name().equals(service))
        .findFirst()
        .orElseThrow();
  }

  String submit(TaskRequest task) {
    return runs().submit(ModelType.MLP, task).runId();
  }

  /** Waits until the run fulfils the condition. */
  RunView awaitRun(String run, Predicate<RunView> condition, Duration timeout) {
    return await("run " + run)
        .atMost(timeout)
        .pollInterval(POLLS)
        .ignoreExceptions()
        .until(() -> runs().find(run), condition);
  }

  /** Waits until the run has ended. */
  RunView awaitEnd(String run) {
    return awaitRun(run, view -> view.state().isTerminal(), TIMEOUT);
  }

  /** Waits until the run has a checkpoint and trains beyond it. */
  RunView awaitCheckpoint(String run) {
    return awaitRun(run, FaultTestCluster::isBeyondACheckpoint, TIMEOUT);
  }

  /** The same for a {@link #referenceRun}, which could end before a heartbeat reports it. */
  RunView awaitFirstCheckpoint(String run) {
    String owner =
        Objects.requireNonNull(awaitRun(run, view -> view.checkpoint() != null, TIMEOUT).worker());
    try (SlowedProcess slow = new SlowedProcess(clusterProcesses, owner)) {
      return awaitCheckpoint(run);
    }
  }

  /** The iteration of the newest checkpoint, or 0. */
  static long checkpointIteration(RunView run) {
    return run.checkpoint() == null ? 0 : run.checkpoint().iteration();
  }

  private static boolean isBeyondACheckpoint(RunView run) {
    return run.state() == RunState.RUNNING
        && run.checkpoint() != null
        && run.progress() != null
        && run.progress().iteration() > run.checkpoint().iteration();
  }

  /** The metrics of all finished epochs of the run. */
  List<Metric.Epoch> epochs(String run) {
    return epochs(runs(), run);
  }

  static List<Metric.Epoch> epochs(RunsClient runs, String run) {
    return runs.metrics(run).metrics().stream()
        .filter(Metric.Epoch.class::isInstance)
        .map(Metric.Epoch.class::cast)
        .toList();
  }

  /**
   * Makes the run end after its current epoch or soon after it, and waits until it has succeeded.
   */
  RunView finishAfterEpoch(String run) {
    RunView now = awaitRun(run, view -> epoch(view) > 0 || view.state().isTerminal(), TIMEOUT);
    // The view is as old as the last heartbeat, and further epochs may have begun since.
    int ahead = 0;
    while (!now.state().isTerminal() && !endAfter(run, epoch(now) + ahead)) {
      ahead = 2 * ahead + 1;
      assertThat(ahead).as("epochs ahead of %s", now).isLessThan(1000);
    }
    RunView end = awaitEnd(run);
    if (end.state() != RunState.SUCCEEDED) {
      throw new AssertionError(run + " did not succeed: " + end);
    }
    return end;
  }

  /** False if the next epoch has begun in the meantime. */
  private boolean endAfter(String run, int epoch) {
    try {
      runs().steer(run, new SteerRequest(null, epoch));
      return true;
    } catch (TrainyardException e) {
      if (e.code() == ErrorCode.INVALID_HYPERPARAMETER) {
        return false;
      }
      throw e;
    }
  }

  /** The current epoch, or 0 if the run is not training. */
  private static int epoch(RunView run) {
    return run.progress() == null ? 0 : run.progress().epoch();
  }

  /** The id of the model that this task results in without faults. */
  String undisturbedModel(TaskRequest task) {
    return undisturbedModels.computeIfAbsent(task, key -> modelOf(awaitEnd(submit(key))));
  }

  static String modelOf(RunView run) {
    if (run.result() == null) {
      throw new AssertionError("no result: " + run);
    }
    return run.result().modelId();
  }

  /** The workers that send heartbeats. The master also lists workers of earlier tests as LOST. */
  List<WorkerView> workersUp() {
    return client().cluster().workers().workers().stream().filter(WorkerView::isUp).toList();
  }

  /** Waits until all services are up and all slots are free. */
  void awaitIdle() {
    clusterProcesses.awaitAllUp();
    await("all slots are free")
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          List<WorkerView> up = workersUp();
          return up.stream()
                  .map(WorkerView::workerId)
                  .toList()
                  .equals(clusterProcesses.namesStartingWith("worker-"))
              && up.stream().allMatch(worker -> worker.freeSlots() == worker.slots());
        });
  }
}
