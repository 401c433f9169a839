package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.OwnCluster;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three workers train a run together while one of them, or a service, fails. */
@OwnCluster
@Tag("fault")
@Tag("helpers")
class HelperLossIT {
  private static final int WORKERS = 3;
  private static final int EPOCHS = 10;

  /** A fifth of the default MLP: the faults hit the exchange, not the arithmetic. */
  private static final Map<String, Object> SMALL_MLP = Map.of("units", List.of(128));

  private static final Map<String, Object> SMALL_CNN =
      Map.of("filters", List.of(16, 16), "units", List.of(32));
  private static final TaskRequest TASK = task(EPOCHS, 48, WORKERS, SMALL_MLP);
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration FREEZE = Duration.ofSeconds(10);

  private static TestCluster cluster;
  private static ClusterProcesses processes;
  private static TrainyardClient client;
  private static String undisturbedModel;
  private static ObservedCluster observed;

  private record Observed(
      TestCluster cluster, ClusterProcesses processes, TrainyardClient client, String token)
      implements ObservedCluster {}

  @BeforeAll
  static void trainWithoutFaults() throws IOException {
    cluster = TestCluster.start(Map.of("TRAINYARD_PORTS", "any"), "--workers", "" + WORKERS);
    processes = new ClusterProcesses(cluster.home());
    URI master = URI.create(cluster.services(ServiceKind.MASTER).get(0));
    String token = TrainyardHome.open(cluster.home()).token().secret();
    client = new TrainyardClient(ClientConfig.of(List.of(master), token));
    observed = new Observed(cluster, processes, client, token);
    client
        .datasets()
        .add(SmallDigitsDataset.in(cluster.home().resolve("digits")), (sent, of) -> {});
    RunView end = awaitEnd(startRun());
    undisturbedModel = modelOf(end);
    assertThat(Objects.requireNonNull(end.result()).workers())
        .containsExactly(new WorkerCountChange(1, WORKERS));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void awaitAllWorkers() {
    processes.awaitAllUp();
    await("all slots are free")
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .until(() -> client.cluster().workers().workers(), HelperLossIT::areFree);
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

  @Test
  void killedHelperCostsOnlyItsShare() {
    String run = startRun();

    processes.kill(helperOf(run));
    assertStillTrains(run);

    assertSameModel(run, 1);
  }

  @Test
  void frozenHelperCostsOnlyItsShare() {
    String run = startRun();
    long moment = FaultMeasurement.now();

    try (ClusterProcesses.Frozen frozen = processes.freeze(helperOf(run))) {
      assertStillTrains(run);
      FaultMeasurement.awaitElapsed(moment, FREEZE);
    }

    assertSameModel(run, 1);
  }

  @Test
  void runOfAKilledOwnerContinuesOnAnotherWorker() {
    String run = startRun();
    RunView before = awaitRun(run, view -> view.checkpoint() != null);

    processes.kill(Objects.requireNonNull(before.worker()));

    assertSameModel(run, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"master-1", "kafka-1", "cassandra-1", "redis"})
  void runContinuesIfAServiceIsKilled(String service) {
    String run = startRun();

    // Before the kill, because the run can end while the master is away.
    assertStillTrains(run);
    processes.kill(service);

    assertSameModel(run, 1);
  }

  /** Longer than the master waits for the heartbeats of a worker. */
  @Test
  void runOfAFrozenOwnerContinuesOnAnotherWorker() {
    String run = startRun();
    RunView before = awaitRun(run, view -> view.checkpoint() != null);

    try (ClusterProcesses.Frozen frozen =
        processes.freeze(Objects.requireNonNull(before.worker()))) {
      awaitRun(run, view -> view.attempts().size() == 2);
    }

    assertSameModel(run, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"master-1", "kafka-1", "cassandra-1", "redis"})
  void runContinuesIfAServiceFreezes(String service) {
    String run = startRun();
    assertStillTrains(run);
    long moment = FaultMeasurement.now();

    try (ClusterProcesses.Frozen frozen = processes.freeze(service)) {
      FaultMeasurement.awaitElapsed(moment, FREEZE);
    }

    assertSameModel(run, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"helper", "owner", "master-1", "kafka-1", "redis"})
  void slowProcessDoesNotChangeTheModel(String role) {
    String run = startRun();
    String service =
        switch (role) {
          case "helper" -> helperOf(run);
          case "owner" -> Objects.requireNonNull(client.runs().find(run).worker());
          default -> role;
        };

    try (SlowedProcess slow = new SlowedProcess(processes, service)) {
      assertSameModel(run, 1);
      assertThat(slow.pauses()).isGreaterThanOrEqualTo(3);
    }
  }

  /** The new process of the helper runs convolutions that its JVM has not compiled yet. */
  @Test
  void pauseAndKilledHelperDoNotChangeACnn() {
    TaskRequest task = task(4, 48, WORKERS, SMALL_CNN);
    String expected = modelOf(awaitEnd(submit(ModelType.CNN, task)));
    String run = submit(ModelType.CNN, task);
    try (SlowedProcess slow = slowOwnerOf(run)) {
      awaitRun(run, HelperLossIT::hasAllWorkers);
      processes.kill(helperOf(run));
      client.runs().pause(run);
    }
    awaitRun(run, view -> view.state() == RunState.PAUSED);
    awaitAllWorkers();
    client.runs().resume(run);

    assertThat(modelOf(awaitEnd(run))).isEqualTo(expected);
  }

  @Test
  void waitingRunTakesAHelperBackUntilItEnds() {
    String shared = submit(ModelType.MLP, task(1000, 48, WORKERS, SMALL_MLP));
    awaitRun(shared, HelperLossIT::hasAllWorkers);

    long submitted = FaultMeasurement.now();
    String other = submit(ModelType.MLP, task(1000, 96, 1, SMALL_MLP));
    awaitRun(other, view -> view.state() == RunState.RUNNING);
    new FaultMeasurement("helper taken back")
        .print(
            "the waiting run starts after", FaultMeasurement.since(submitted), CHECKPOINT_INTERVAL);
    awaitRun(shared, view -> contributors(view) == WORKERS - 1);
    client.runs().cancel(other);
    assertThat(awaitRun(shared, HelperLossIT::hasAllWorkers).attempts()).hasSize(1);
  }

  @Test
  void aRunThatAdaptsOutlivesFrozenHelpersAndResumesAfterAPause() throws IOException {
    pretendSeparateComputers();
    String run = submit(ModelType.CNN, task(1000, 96, null, Map.of()));
    assertThat(awaitRun(run, view -> contributors(view) > 1).worker()).isEqualTo("worker-1");

    try (ClusterProcesses.Frozen second = processes.freeze("worker-2");
        ClusterProcesses.Frozen third = processes.freeze("worker-3")) {
      awaitRun(run, view -> Objects.equals(view.workers(), 1));
    }
    client.runs().pause(run);
    awaitRun(run, view -> view.state() == RunState.PAUSED);
    client.runs().resume(run);
    RunView again = awaitRun(run, view -> view.attempts().size() == 2 && contributors(view) > 1);
    client
        .runs()
        .steer(run, new SteerRequest(null, Objects.requireNonNull(again.progress()).epoch() + 2));

    RunResult result = Objects.requireNonNull(awaitEnd(run).result());
    assertThat(result.workers())
        .extracting(change -> change.workers() > 1)
        .containsSubsequence(true, false, true);
    assertThat(result.testAccuracy()).isGreaterThan(0.95);
  }

  /** The owner trains the share of a fourth worker that does not exist or cannot help. */
  @Test
  void helperWithoutNetworkOrEnoughMemoryCostsOnlyItsShare() throws IOException {
    String expected = modelOf(awaitEnd(submitForFourWorkers()));

    try (CuttableConnection redis = new CuttableConnection(processes.port("redis"));
        UnsupervisedNode fourth =
            UnsupervisedNode.worker(
                observed, "worker-far", Map.of("TRAINYARD_REDIS_URI", redisAt(redis.port())))) {
      String run = submitForFourWorkers();
      try (SlowedProcess slow = slowOwnerOf(run)) {
        awaitRun(run, view -> contributors(view) == WORKERS + 1);
        redis.cut();
      }
      awaitRun(run, view -> contributors(view) <= WORKERS);
      assertThat(modelOf(awaitEnd(run))).isEqualTo(expected);
      redis.restore();
    }

    // Its name comes last, and so does its turn to own a run.
    try (UnsupervisedNode small =
        UnsupervisedNode.worker(
            observed, "worker-small", Map.of("TRAINYARD_WORKER_HELD_BYTES", "0"))) {
      assertThat(modelOf(awaitEnd(submitForFourWorkers()))).isEqualTo(expected);
      assertThat(UnsupervisedNode.folder(observed, small.name()).resolve("log"))
          .content()
          .contains("does not fit into this worker's memory");
    }
  }

  /** Only workers of other computers help a run that leaves their number open. */
  private static void pretendSeparateComputers() throws IOException {
    try (Stream<Path> notes = Files.list(cluster.home().resolve("threads.workers"))) {
      for (Path note : notes.toList()) {
        Files.delete(note);
      }
    }
  }

  private static String redisAt(int port) {
    return cluster.login().in("redis://127.0.0.1:" + port);
  }

  private static String submitForFourWorkers() {
    return submit(ModelType.MLP, task(EPOCHS, 48, WORKERS + 1, SMALL_MLP));
  }

  private static String submit(ModelType model, TaskRequest task) {
    return client.runs().submit(model, task).runId();
  }

  private static TaskRequest task(
      int epochs, int batchSize, @Nullable Integer workers, Map<String, Object> settings) {
    return new TaskRequest(
        SmallDigitsDataset.NAME, epochs, batchSize, 0.001, 7L, workers, null, null, null, settings);
  }

  /**
   * Returns a run to which all workers contribute, and most of which is still to come. A worker
   * that has just started can be too late for that, so it may take several runs.
   */
  private static String startRun() {
    for (int tries = 0; tries < 5; tries++) {
      String run = submit(ModelType.MLP, TASK);
      RunView now;
      try (SlowedProcess slow = slowOwnerOf(run)) {
        now = awaitRun(run, view -> hasAllWorkers(view) || view.state().isTerminal());
      }
      if (!now.state().isTerminal()
          && Objects.requireNonNull(now.progress()).epoch() <= EPOCHS / 2) {
        return run;
      }
      modelOf(awaitEnd(run));
    }
    throw new AssertionError("No run had all workers in its first half.");
  }

  /**
   * Heartbeats name the contributors up to three seconds late, and a short run could end before.
   */
  private static SlowedProcess slowOwnerOf(String run) {
    String owner = Objects.requireNonNull(awaitRun(run, view -> view.worker() != null).worker());
    return new SlowedProcess(processes, owner);
  }

  private static boolean hasAllWorkers(RunView run) {
    return contributors(run) == WORKERS;
  }

  private static int contributors(RunView run) {
    var progress = run.progress();
    return progress == null || progress.workers() == null ? 0 : progress.workers().speeds().size();
  }

  /** Otherwise the fault came too late to disturb it. */
  private static void assertStillTrains(String run) {
    assertThat(awaitRun(run, view -> true).state()).isEqualTo(RunState.RUNNING);
  }

  private static String helperOf(String run) {
    String owner = Objects.requireNonNull(client.runs().find(run).worker());
    return processes.namesStartingWith("worker-").stream()
        .filter(worker -> !worker.equals(owner))
        .findFirst()
        .orElseThrow();
  }

  private static RunView awaitRun(String run, Predicate<RunView> condition) {
    RunView view =
        await("run " + run)
            .atMost(TIMEOUT)
            .pollInterval(FaultTestCluster.POLLS)
            .ignoreExceptionsInstanceOf(TrainyardException.class)
            .until(() -> client.runs().find(run), condition.or(now -> now.state().isTerminal()));
    assertThat(view).as("the run has ended too early").matches(condition);
    return view;
  }

  private static RunView awaitEnd(String run) {
    return awaitRun(run, view -> view.state().isTerminal());
  }

  private static String modelOf(RunView run) {
    assertThat(run.state()).as(run.reason()).isEqualTo(RunState.SUCCEEDED);
    return Objects.requireNonNull(run.result()).modelId();
  }

  private static void assertSameModel(String run, int attempts) {
    RunView end = awaitEnd(run);
    assertThat(modelOf(end)).as("hash of the model of %s", end).isEqualTo(undisturbedModel);
    assertThat(end.attempts()).hasSize(attempts);
  }
}
