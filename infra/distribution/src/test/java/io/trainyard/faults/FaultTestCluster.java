package io.trainyard.faults;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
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
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.CassandraBlobs;
import io.trainyard.store.cassandra.CassandraEmbeddings;
import io.trainyard.store.cassandra.CassandraLogin;
import io.trainyard.store.cassandra.CassandraSession;
import io.trainyard.store.cassandra.CassandraSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A local cluster that fault tests break, with clients that observe it. */
final class FaultTestCluster implements ObservedCluster {
  static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final String FEW_DIGITS = "few-digits";

  private static @Nullable FaultTestCluster shared;
  private static boolean failed;

  private final TestCluster cluster;
  private final ClusterProcesses clusterProcesses;
  private final Map<TaskRequest, String> undisturbedModels = new HashMap<>();
  private final ResourceUsage baseLine;
  private Observers observers;

  /** The clients, which are replaced when the cluster is restarted. */
  private record Observers(
      TrainyardClient client, JournalObserver journal, CassandraSession cassandra)
      implements AutoCloseable {
    @Override
    public void close() {
      journal.close();
      cassandra.close();
    }
  }

  FaultTestCluster(TestCluster cluster) {
    this.cluster = cluster;
    this.clusterProcesses = new ClusterProcesses(cluster.home());
    this.observers = connect();
    cluster.beforeClose(() -> observers.close());
    awaitIdle();
    client()
        .datasets()
        .add(SmallDigitsDataset.in(cluster.home().resolve("digits")), (sent, of) -> {});
    addDigits(FEW_DIGITS, 5);
    this.baseLine = usageAfterOneRunPerWorker();
  }

  /** Measured after each worker has trained once. */
  private ResourceUsage usageAfterOneRunPerWorker() {
    List<String> runs =
        clusterProcesses.namesStartingWith("worker-").stream()
            .map(worker -> submit(task(FEW_DIGITS, 5)))
            .toList();
    runs.forEach(this::awaitEnd);
    awaitIdle();
    return ResourceUsage.of(this);
  }

  /** The full cluster that most fault tests share; starts it if none is running. */
  static synchronized FaultTestCluster shared() {
    if (shared == null || !shared.cluster.isOpen()) {
      if (failed) {
        throw new IllegalStateException("The full local cluster did not start before.");
      }
      failed = true;
      shared = new FaultTestCluster(TestCluster.sharedFull());
      failed = false;
    }
    return shared;
  }

  private Observers connect() {
    List<URI> masters = cluster.services(ServiceKind.MASTER).stream().map(URI::create).toList();
    TrainyardClient client = new TrainyardClient(ClientConfig.of(masters, token()));
    ServiceLogin login = cluster.login();
    JournalObserver journalObserver =
        new JournalObserver(String.join(",", cluster.services(ServiceKind.KAFKA)), login);
    List<InetSocketAddress> cassandra =
        cluster.services(ServiceKind.CASSANDRA).stream()
            .map(address -> URI.create("cql://" + address))
            .map(uri -> new InetSocketAddress(uri.getHost(), uri.getPort()))
            .toList();
    CassandraSettings settings =
        new CassandraSettings(
            cassandra, "dc1", cassandra.size(), new CassandraLogin(login.user(), login.password()));
    return new Observers(
        client,
        journalObserver,
        CassandraSession.open(settings, TIMEOUT, new SimpleMeterRegistry()));
  }

  @Override
  public String token() {
    try {
      return Files.readString(cluster.home().resolve("token")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a full cluster again after all its processes have ended. Addresses may change. */
  void restart() {
    observers.close();
    var up = cluster.trainyard("up", "--full", "--detach");
    if (up.exitCode() != 0) {
      throw new AssertionError(up.out() + up.err());
    }
    observers = connect();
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
    return observers.client();
  }

  RunsClient runs() {
    return client().runs();
  }

  JournalObserver journal() {
    return observers.journal();
  }

  BlobStore blobs() {
    return new BlobStore(
        new CassandraBlobs(observers.cassandra(), Clock.systemUTC(), new SimpleMeterRegistry()),
        new CassandraEmbeddings(observers.cassandra()),
        Clock.systemUTC(),
        new SimpleMeterRegistry());
  }

  EmbeddingRows embeddings() {
    return new EmbeddingRows(observers.cassandra().driver());
  }

  /** A task of about one second per epoch. */
  static TaskRequest task(int epochs) {
    return task(SmallDigitsDataset.NAME, epochs);
  }

  /** The same on a fixed number of workers; otherwise the other workers do not help. */
  static TaskRequest taskOnWorkers(int workers, int epochs) {
    return new TaskRequest(
        SmallDigitsDataset.NAME, epochs, 32, 0.001, 7L, workers, null, null, null);
  }

  /** A task of one short epoch, for tests with many runs. */
  static TaskRequest shortTask() {
    return task(FEW_DIGITS, 1);
  }

  private static TaskRequest task(String dataset, int epochs) {
    return new TaskRequest(dataset, epochs, 32, 0.001, 7L, null, null, null, null);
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
        .pollInterval(Duration.ofMillis(100))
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
    return runs().metrics(run).metrics().stream()
        .filter(Metric.Epoch.class::isInstance)
        .map(Metric.Epoch.class::cast)
        .toList();
  }

  /** Makes the run end after its current epoch, and waits until it has succeeded. */
  RunView finishAfterEpoch(String run) {
    RunView now = awaitRun(run, view -> epoch(view) > 0 || view.state().isTerminal(), TIMEOUT);
    if (!now.state().isTerminal() && !endAfter(run, epoch(now))) {
      return finishAfterEpoch(run);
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
        .until(
            () -> {
              List<WorkerView> up = workersUp();
              return up.stream()
                      .map(WorkerView::workerId)
                      .toList()
                      .equals(clusterProcesses.namesStartingWith("worker-"))
                  && up.stream().allMatch(worker -> worker.freeSlots() == worker.slots());
            });
  }
}
