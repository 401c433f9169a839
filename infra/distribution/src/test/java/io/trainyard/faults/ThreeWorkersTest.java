package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.TestCluster;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** Provides a cluster with three workers, and starts runs that all of them train. */
abstract class ThreeWorkersTest {
  static final int WORKERS = 3;

  /** A fifth of the default MLP: the faults hit the exchange, not the arithmetic. */
  static final Map<String, Object> SMALL_MLP = Map.of("units", List.of(128));

  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  static TestCluster cluster;
  static ClusterProcesses processes;
  static TrainyardClient client;
  static ReferenceRun undisturbed;
  static ObservedCluster observed;

  private record Observed(
      TestCluster cluster, ClusterProcesses processes, TrainyardClient client, String token)
      implements ObservedCluster {}

  @BeforeAll
  static void trainWithoutFaults() throws IOException {
    cluster = HelperCluster.withThreads(TestCluster.THREADS);
    processes = new ClusterProcesses(cluster.home());
    for (int workers = 1; workers < WORKERS; workers++) {
      cluster.succeed("worker", "add");
    }
    URI master = URI.create(cluster.services(ServiceKind.MASTER).get(0));
    String token = TrainyardHome.open(cluster.home()).token().secret();
    client = new TrainyardClient(ClientConfig.of(List.of(master), token));
    observed = new Observed(cluster, processes, client, token);
    cluster.storeSmallDigits();
    awaitAllWorkers();
    undisturbed =
        ReferenceRun.lasting(
            Duration.ofSeconds(6),
            4,
            epochs -> task(epochs, 48, WORKERS, SMALL_MLP),
            client.runs());
    assertThat(Objects.requireNonNull(undisturbed.end().result()).workers())
        .containsExactly(new WorkerCountChange(1, WORKERS));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void awaitRecovery() {
    awaitAllWorkers();
  }

  static void awaitAllWorkers() {
    processes.awaitAllUp();
    await("all slots are free")
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .until(() -> client.cluster().workers().workers(), ThreeWorkersTest::areFree);
  }

  /** After a failed test, they would keep their slots. */
  @AfterEach
  void cancelRunsThatHaveNotEnded() {
    processes.awaitAllUp();
    client.runs().list(RunQuery.all(3)).runs().stream()
        .filter(run -> !run.state().isTerminal())
        .forEach(run -> client.runs().cancel(run.runId()));
  }

  private static boolean areFree(List<WorkerView> workers) {
    return workers.stream().filter(worker -> worker.isUp() && worker.freeSlots() > 0).count()
        == WORKERS;
  }

  static String submit(ModelType model, TaskRequest task) {
    return client.runs().submit(model, task).runId();
  }

  static TaskRequest task(
      int epochs, int batchSize, @Nullable Integer workers, Map<String, Object> settings) {
    return new TaskRequest(
        SmallDigitsDataset.NAME, epochs, batchSize, 0.001, 7L, workers, null, null, null, settings);
  }

  /**
   * Returns a run to which all workers contribute, and most of which is still to come. A worker
   * that has just started can be too late for that, so it may take several runs.
   */
  static String startRun() {
    for (int tries = 0; tries < 5; tries++) {
      String run = submit(ModelType.MLP, undisturbed.task());
      RunView now;
      try (SlowedProcess slow = slowOwnerOf(run)) {
        now = awaitRun(run, view -> hasAllWorkers(view) || view.state().isTerminal());
      }
      if (!now.state().isTerminal()
          && Objects.requireNonNull(now.progress()).epoch() <= undisturbed.epochs() / 2) {
        return run;
      }
      modelOf(awaitEnd(run));
    }
    throw new AssertionError("No run had all workers in its first half.");
  }

  /**
   * Heartbeats name the contributors up to three seconds late, and a short run could end before.
   */
  static SlowedProcess slowOwnerOf(String run) {
    String owner = Objects.requireNonNull(awaitRun(run, view -> view.worker() != null).worker());
    return new SlowedProcess(processes, owner);
  }

  static boolean hasAllWorkers(RunView run) {
    return contributors(run) == WORKERS;
  }

  static int contributors(RunView run) {
    var progress = run.progress();
    return progress == null || progress.workers() == null ? 0 : progress.workers().speeds().size();
  }

  /** Otherwise the fault came too late to disturb it. */
  static void assertStillTrains(String run) {
    assertThat(awaitRun(run, view -> true).state()).isEqualTo(RunState.RUNNING);
  }

  static String helperOf(String run) {
    String owner = Objects.requireNonNull(client.runs().find(run).worker());
    return processes.namesStartingWith("worker-").stream()
        .filter(worker -> !worker.equals(owner))
        .findFirst()
        .orElseThrow();
  }

  static RunView awaitRun(String run, Predicate<RunView> condition) {
    RunView view =
        await("run " + run)
            .atMost(TIMEOUT)
            .pollInterval(FaultTestCluster.POLLS)
            .ignoreExceptionsInstanceOf(TrainyardException.class)
            .until(() -> client.runs().find(run), condition.or(now -> now.state().isTerminal()));
    assertThat(view).as("the run has ended too early").matches(condition);
    return view;
  }

  static RunView awaitEnd(String run) {
    return awaitRun(run, view -> view.state().isTerminal());
  }

  static String modelOf(RunView run) {
    assertThat(run.state()).as(run.reason()).isEqualTo(RunState.SUCCEEDED);
    return Objects.requireNonNull(run.result()).modelId();
  }

  static void assertSameModel(String run, int attempts) {
    RunView end = awaitEnd(run);
    assertThat(modelOf(end)).as("hash of the model of %s", end).isEqualTo(undisturbed.model());
    assertThat(end.attempts()).hasSize(attempts);
  }
}
