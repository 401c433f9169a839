package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.ServiceOutage;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of two Cassandra nodes is killed or frozen while runs train and a dataset is uploaded. */
@Tag("fault")
class StoreLossIT extends FaultTest {
  private static final Duration MINUTE = Duration.ofSeconds(60);

  @Test
  void everythingWorksWhileANodeIsKilled() {
    FaultMeasurement measurement = new FaultMeasurement("Cassandra node killed");
    String run = submit(FaultTasks.large(null));
    cluster.awaitCheckpoint(run);
    long moment = FaultMeasurement.now();
    try (ServiceOutage outage = new ServiceOutage(cluster.cluster().home())) {
      outage.kill("cassandra-2");
      checkTrainingAndUploads(measurement, run, "killed");
    }
    measurement.print("the node was away for, s", FaultMeasurement.since(moment).toSeconds());
    awaitAllReplicas(measurement);
    assertThat(cluster.finishAfterEpoch(run).attempts()).hasSize(1);
  }

  @Test
  void everythingWorksWhileANodeIsFrozen() {
    FaultMeasurement measurement = new FaultMeasurement("Cassandra node frozen");
    String run = submit(FaultTasks.large(null));
    cluster.awaitCheckpoint(run);
    long moment = FaultMeasurement.now();
    try (ClusterProcesses.Frozen frozen = cluster.processes().freeze("cassandra-2")) {
      checkTrainingAndUploads(measurement, run, "frozen");
      FaultMeasurement.awaitElapsed(moment, MINUTE);
    }
    awaitAllReplicas(measurement);
    assertThat(cluster.finishAfterEpoch(run).attempts()).hasSize(1);
  }

  /** Uploads a dataset, waits for a checkpoint, and completes a new run; /health is DEGRADED. */
  private void checkTrainingAndUploads(FaultMeasurement measurement, String run, String how) {
    long moment = FaultMeasurement.now();
    cluster.addDigits("uploaded-while-" + how, moment);
    measurement.print("an upload took, ms", FaultMeasurement.since(moment).toMillis());
    await()
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() -> cassandra().status() == Health.State.DEGRADED);

    long saved = FaultTestCluster.checkpointIteration(cluster.runs().find(run));
    cluster.awaitRun(
        run, view -> FaultTestCluster.checkpointIteration(view) > saved, FaultTestCluster.TIMEOUT);
    RunView other = cluster.awaitEnd(submit(FaultTasks.brief()));
    assertThat(other.state()).as(other.reason()).isEqualTo(RunState.SUCCEEDED);
    measurement.print(
        "a checkpoint and a new run are complete after, ms",
        FaultMeasurement.since(moment).toMillis());
  }

  private void awaitAllReplicas(FaultMeasurement measurement) {
    long returned = FaultMeasurement.now();
    await()
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptions()
        .until(() -> cassandra().status() == Health.State.UP);
    measurement.print(
        "all data has two replicas after, ms", FaultMeasurement.since(returned).toMillis());
  }

  /** UP only if every blob has both replicas. */
  private Health.Dependency cassandra() {
    return cluster.health("cassandra");
  }
}
