package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.ClassPosition;
import io.trainyard.acceptance.ClusterOrder;
import io.trainyard.acceptance.OwnCluster;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.TaskRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three workers train a run together while one of them, or a service, fails. */
@OwnCluster(HelperCluster.NAME)
@ClassPosition(ClusterOrder.LAST)
@Tag("fault")
@Tag("helpers")
class HelperLossIT extends ThreeWorkersTest {
  private static final Map<String, Object> SMALL_CNN =
      Map.of("filters", List.of(16, 16), "units", List.of(32));

  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration FREEZE = Duration.ofSeconds(10);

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

  /**
   * A worker needs neither service of a pair to reach the other, so it meets both faults. The
   * frozen pairs are other ones.
   */
  @ParameterizedTest
  @CsvSource({"master-1, cassandra-1", "kafka-1, redis"})
  void runContinuesIfServicesAreKilled(String service, String other) {
    String run = startRun();

    // Before the kill, because the run can end while the master is away.
    assertStillTrains(run);
    List<ProcessHandle> both = List.of(processes.process(service), processes.process(other));
    both.forEach(ProcessHandle::destroyForcibly);
    both.forEach(ClusterProcesses::kill);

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
  @CsvSource({"master-1, redis", "kafka-1, cassandra-1"})
  void runContinuesIfServicesFreeze(String service, String other) {
    String run = startRun();
    assertStillTrains(run);
    long moment = FaultMeasurement.now();

    try (ClusterProcesses.Frozen first = processes.freeze(service);
        ClusterProcesses.Frozen second = processes.freeze(other)) {
      FaultMeasurement.awaitElapsed(moment, FREEZE);
    }

    assertSameModel(run, 1);
  }

  /** A slow process still does its work, so one does not hide the other. */
  @ParameterizedTest
  @CsvSource({"master-1, owner", "kafka-1, helper", "cassandra-1, redis"})
  void slowProcessesDoNotChangeTheModel(String service, String role) {
    String run = startRun();
    String other =
        switch (role) {
          case "helper" -> helperOf(run);
          case "owner" -> Objects.requireNonNull(client.runs().find(run).worker());
          default -> role;
        };

    try (SlowedProcess first = new SlowedProcess(processes, service);
        SlowedProcess second = new SlowedProcess(processes, other)) {
      assertSameModel(run, 1);
      assertThat(List.of(first, second)).allMatch(slow -> slow.pauses() >= 3);
    }
  }

  /** The new process of the helper runs convolutions that its JVM has not compiled yet. */
  @Test
  void pauseAndKilledHelperDoNotChangeACnn() {
    TaskRequest task = task(3, 48, WORKERS, SMALL_CNN);
    String expected = modelOf(awaitEnd(submit(ModelType.CNN, task)));
    String run = submit(ModelType.CNN, task);
    try (SlowedProcess slow = slowOwnerOf(run)) {
      awaitRun(run, ThreeWorkersTest::hasAllWorkers);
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
    awaitRun(shared, ThreeWorkersTest::hasAllWorkers);

    long submitted = FaultMeasurement.now();
    String other = submit(ModelType.MLP, task(1000, 96, 1, SMALL_MLP));
    awaitRun(other, view -> view.state() == RunState.RUNNING);
    new FaultMeasurement("helper taken back")
        .print(
            "the waiting run starts after", FaultMeasurement.since(submitted), CHECKPOINT_INTERVAL);
    awaitRun(shared, view -> contributors(view) == WORKERS - 1);
    client.runs().cancel(other);
    assertThat(awaitRun(shared, ThreeWorkersTest::hasAllWorkers).attempts()).hasSize(1);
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

  /** The owner trains the share of a fourth worker that cannot help. */
  @Test
  void helperWithoutNetworkOrEnoughMemoryCostsOnlyItsShare() throws IOException {
    String expected = modelWithAHelperThatLacksMemory();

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
  }

  private static String modelWithAHelperThatLacksMemory() {
    // Its name comes last, and so does its turn to own a run.
    try (UnsupervisedNode small =
        UnsupervisedNode.worker(
            observed, "worker-small", Map.of("TRAINYARD_WORKER_HELD_BYTES", "0"))) {
      String model = modelOf(awaitEnd(submitForFourWorkers()));
      assertThat(UnsupervisedNode.folder(observed, small.name()).resolve("log"))
          .content()
          .contains("does not fit into this worker's memory");
      return model;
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

  /** Longer, because the fourth worker has a new JVM. */
  private static String submitForFourWorkers() {
    return submit(
        ModelType.MLP, task(Math.max(10, undisturbed.epochs()), 48, WORKERS + 1, SMALL_MLP));
  }
}
