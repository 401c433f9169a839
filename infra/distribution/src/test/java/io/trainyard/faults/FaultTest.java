package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.Mode;
import io.trainyard.acceptance.OwnCluster;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Starts each test on an idle cluster, and checks the {@link ClusterInvariants} after it. */
@OwnCluster(OwnCluster.SHARED_FULL)
abstract class FaultTest {
  final FaultTestCluster cluster;
  private final List<String> accepted = new CopyOnWriteArrayList<>();

  FaultTest() {
    this(Mode.CLUSTER);
  }

  FaultTest(Mode mode) {
    this(FaultTestCluster.shared(mode));
  }

  FaultTest(FaultTestCluster cluster) {
    this.cluster = cluster;
  }

  @BeforeEach
  void awaitIdleCluster() {
    cluster.forgetEarlierExits();
    cluster.awaitIdle();
  }

  @AfterEach
  void checkInvariants() {
    cluster.processes().awaitAllUp();
    accepted.forEach(this::cancel);
    new ClusterInvariants(cluster).check(accepted);
  }

  /** Cancels the run if it has not ended; repeats the request until the services answer again. */
  private void cancel(String run) {
    await()
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .until(() ->
            cluster.runs().find(run).state().isTerminal() || cluster.runs().cancel(run) != null);
    cluster.awaitEnd(run);
  }

  /** Starts a run on this worker and waits for a checkpoint; all other workers stay free. */
  String startRunOn(UnsupervisedNode worker) {
    List<String> all = new ArrayList<>();
    for (var _ : cluster.workersUp()) {
      all.add(submit(FaultTasks.large(null)));
    }
    String started =
        await()
            .atMost(FaultTestCluster.TIMEOUT)
            .ignoreExceptionsInstanceOf(TrainyardException.class)
            .until(
                () -> all.stream().filter(run -> isOn(worker, run)).findFirst().orElse(null),
                Objects::nonNull);
    all.stream().filter(run -> !run.equals(started)).forEach(this::cancel);
    cluster.awaitCheckpoint(started);
    return started;
  }

  /** During a rebalance, another worker can claim a run that was offered to this one. */
  private boolean isOn(UnsupervisedNode worker, String run) {
    RunView view = cluster.runs().find(run);
    return view.state() == RunState.RUNNING && worker.name().equals(view.worker());
  }

  /** Submits a run of an MLP. */
  String submit(TaskRequest task) {
    return submitUntilAccepted(task, UUID.randomUUID().toString());
  }

  /** Repeats the submission with the same key until the master confirms it. */
  String submitUntilAccepted(TaskRequest task, String key) {
    return await()
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .until(() -> submit(task, key), Objects::nonNull);
  }

  /** Submits a run of an MLP once. */
  String submit(TaskRequest task, String key) {
    return remember(cluster.runs().submit(ModelType.MLP, task, key).runId());
  }

  void assertSucceededAtFirstAttempt(String run) {
    RunView end = cluster.awaitEnd(run);
    assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
    assertThat(end.attempts()).as("attempts of %s", run).hasSize(1);
  }

  /** Includes the run in the check of the invariants. */
  String remember(String run) {
    if (!accepted.contains(run)) {
      accepted.add(run);
    }
    return run;
  }
}
