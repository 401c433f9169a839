package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.WorkerActivity;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterConditionTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeConnection connection = new FakeConnection(master.client());

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void withoutKafkaTheClusterIsDownAndItsSilentWorkersAreNotBlamed() {
    ClusterSnapshot snapshot =
        show(
            Health.State.DOWN,
            List.of(worker("worker-1", "LOST", null)),
            List.of(),
            Health.Dependency.of("workers", Health.State.DEGRADED, null, "No worker."),
            Health.Dependency.of("kafka", Health.State.DOWN, null, "No broker."));

    assertThat(condition())
        .isEqualTo(new ClusterCondition(StatusTone.DANGER, "Down", "Problem with messaging"));
    assertThat(activities(snapshot)).containsExactly("UNKNOWN");
  }

  @Test
  void aLostCacheOnlyDegradesTheCluster() {
    show(
        Health.State.DEGRADED,
        List.of(),
        List.of(),
        Health.Dependency.of("redis", Health.State.DOWN, null, "Down."));

    assertThat(condition())
        .isEqualTo(new ClusterCondition(StatusTone.WARNING, "Degraded", "Problem with the cache"));
  }

  @Test
  void aScriptThatItsUserHasStartedMakesItsComputerBusy() {
    List<WorkerView> workers = List.of(worker("laptop", "UP", null), worker("other", "UP", null));
    List<RunView> runs = List.of(SampleScripts.run("s", RunState.RUNNING));

    assertThat(activities(show(Health.State.UP, workers, runs))).containsExactly("BUSY s", "IDLE");
  }

  @Test
  void afterADeathTheRunBelongsToItsNewWorkerBeforeAnyHeartbeatSaysSo() {
    RunView moved = SampleRuns.run("bold", RunState.STARTING, run -> run.put("worker", "worker-2"));
    List<WorkerView> workers =
        List.of(
            worker("worker-1", "LOST", "bold"),
            worker("worker-2", "UP", null),
            worker("worker-3", "UP", "bold"),
            worker("worker-4", "UP", "ended"));

    ClusterSnapshot snapshot = show(Health.State.UP, workers, List.of(moved));

    assertThat(activities(snapshot)).containsExactly("LOST", "BUSY bold", "HELPING bold", "IDLE");
    assertThat(condition())
        .isEqualTo(new ClusterCondition(StatusTone.WARNING, "Degraded", "Problem with worker-1"));
  }

  private ClusterSnapshot show(
      Health.State state,
      List<WorkerView> workers,
      List<RunView> runs,
      Health.Dependency... checks) {
    Health health = new Health(state, "master", "master", "1", 1, List.of(checks), null, null);
    ClusterView view = new ClusterView(state.name(), "1", health, workers, List.of(), 0, 0);
    connection.setSnapshot(
        new ClusterSnapshot(
            view, null, runs, List.of(), DatasetNames.NONE, Instant.EPOCH, ClusterSnapshot.HOST));
    return connection.snapshot().get();
  }

  private ClusterCondition condition() {
    return ClusterCondition.of(new FakeWindow().context(connection, folder));
  }

  private static List<String> activities(ClusterSnapshot snapshot) {
    return Objects.requireNonNull(snapshot.cluster()).workers().stream()
        .map(worker -> WorkerActivity.of(worker, snapshot))
        .map(activity -> activity.state() + activity.run().map(run -> " " + run).orElse(""))
        .toList();
  }

  private static WorkerView worker(String id, String status, @Nullable String helped) {
    Computer computer = new Computer(id, 2, 1, null, null, null, null, null);
    return new WorkerView(
        status, id, "a", "cpu", 1, 1, List.of(), Instant.EPOCH, null, helped, computer);
  }
}
