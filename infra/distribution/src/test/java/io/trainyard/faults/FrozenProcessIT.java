package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A worker or the master is frozen for a minute and then continues. In the embedded mode it could
 * hold the lock of the database, so the supervisor replaces it before.
 */
@Tag("fault")
@InBothModes
class FrozenProcessIT extends FaultTest {
  private static final Duration MINUTE = Duration.ofSeconds(60);

  FrozenProcessIT(Mode mode) {
    super(mode);
  }

  @Test
  void theRunOfAFrozenWorkerContinuesInAnotherProcessOnly() {
    FaultMeasurement measurement = cluster.measure("worker frozen");
    String run = submit(FaultTasks.endless());
    String worker = Objects.requireNonNull(cluster.awaitCheckpoint(run).worker());
    if (cluster.isEmbedded()) {
      assertReplaced(measurement, run, worker);
    } else {
      assertReassigned(measurement, run, worker);
    }
  }

  private void assertReplaced(FaultMeasurement measurement, String run, String worker) {
    long moment = FaultMeasurement.now();
    try (ClusterProcesses.Frozen frozen = cluster.processes().freeze(worker)) {
      RunView second =
          cluster.awaitRun(
              run, view -> view.attempt() > 1 && view.worker() != null, FaultTestCluster.TIMEOUT);
      measurement.print("replaced after", FaultMeasurement.since(moment), MINUTE);
      assertThat(frozen.process().isAlive()).isFalse();
      assertThat(second.attempts().get(0).outcome()).isEqualTo("LOST");
    }
    assertThat(cluster.finishAfterEpoch(run).attempts()).as("attempts").hasSize(2);
  }

  private void assertReassigned(FaultMeasurement measurement, String run, String worker) {

    long moment = FaultMeasurement.now();
    Duration reassigned;
    try (ClusterProcesses.Frozen frozen = cluster.processes().freeze(worker)) {
      RunView second =
          cluster.awaitRun(
              run, view -> view.attempt() > 1 && view.worker() != null, FaultTestCluster.TIMEOUT);
      reassigned = FaultMeasurement.since(moment);
      assertThat(second.worker()).isNotEqualTo(worker);
      assertThat(second.attempts().get(0).outcome()).isEqualTo("LOST");
      FaultMeasurement.awaitElapsed(moment, MINUTE);
    }
    long resumed = FaultMeasurement.now();
    await().atMost(FaultTestCluster.TIMEOUT).until(() -> isIdle(worker));
    Duration stopped = FaultMeasurement.since(resumed);

    assertThat(cluster.finishAfterEpoch(run).attempts()).as("attempts").hasSize(2);
    measurement.print("reassigned after", reassigned, Duration.ofSeconds(25));
    measurement.print(
        "the frozen worker stops after it continues, in", stopped, Duration.ofSeconds(5));
  }

  /** Whether the worker reports no run, or its process has been restarted. */
  private boolean isIdle(String worker) {
    TrainyardClient client =
        new TrainyardClient(
            new ClientConfig(
                List.of(cluster.processes().address(worker)),
                cluster.token(),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                null));
    try {
      return client.cluster().status().run() == null;
    } catch (TrainyardException e) {
      return cluster.processes().restarts(worker) > 0;
    }
  }

  @Test
  void noWorkerLosesItsRunWhenTheMasterWasFrozen() {
    FaultMeasurement measurement = cluster.measure("master frozen");
    List<RunView> runs =
        Stream.generate(() -> submit(FaultTasks.endless()))
            .limit(cluster.isEmbedded() ? 1 : 2)
            .map(cluster::awaitCheckpoint)
            .toList();
    List<ProcessHandle> workers =
        runs.stream()
            .map(run -> cluster.processes().process(Objects.requireNonNull(run.worker())))
            .toList();

    long moment = FaultMeasurement.now();
    try (ClusterProcesses.Frozen frozen = cluster.processes().freeze("master-1")) {
      // Each run would take a whole core while the test only waits.
      List<SlowedProcess> slowed = workers.stream().map(SlowedProcess::new).toList();
      try {
        if (cluster.isEmbedded()) {
          await("the master is killed")
              .atMost(FaultTestCluster.TIMEOUT)
              .until(() -> !frozen.process().isAlive());
        } else {
          FaultMeasurement.awaitElapsed(moment, MINUTE);
        }
      } finally {
        slowed.forEach(SlowedProcess::close);
      }
    }
    long resumed = FaultMeasurement.now();
    runs.forEach(before -> awaitNewCheckpoint(before.runId(), before));
    measurement.print(
        "new checkpoints of all runs after, ms", FaultMeasurement.since(resumed).toMillis());
  }

  /** Waits for a checkpoint that is newer than before, in the same attempt. */
  private void awaitNewCheckpoint(String run, RunView before) {
    long saved = Objects.requireNonNull(before.checkpoint()).iteration();
    RunView after =
        cluster.awaitRun(
            run,
            view -> view.checkpoint() != null && view.checkpoint().iteration() > saved,
            FaultTestCluster.TIMEOUT);
    assertThat(after.attempts()).as("attempts").hasSize(1);
    assertThat(after.state()).isEqualTo(RunState.RUNNING);
  }
}
