package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All processes of the cluster are killed at once, the supervisor first. */
@Tag("fault")
class EverythingLostIT extends FaultTest {
  /** With a fixed number of workers, the model stays the same when other runs take the helper. */
  private static final TaskRequest TASK = FaultTestCluster.taskOnWorkers(2, 8);

  @Test
  void allRunsExistAfterwardsAndActiveOnesContinue() {
    FaultMeasurement measurement = new FaultMeasurement("all processes killed");
    String model = cluster.undisturbedModel(TASK);
    String training = submit(TASK);
    RunView before = cluster.awaitCheckpoint(training);
    List<String> others =
        List.of(
            submit(FaultTestCluster.shortTask()),
            submit(FaultTestCluster.shortTask()),
            submit(FaultTestCluster.shortTask()));

    List<ProcessHandle> all = cluster.processes().all();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(process -> process.onExit().join());
    long moment = FaultMeasurement.now();
    cluster.restart();
    measurement.print("the cluster is up after, ms", FaultMeasurement.since(moment).toMillis());

    RunView second =
        cluster.awaitRun(training, view -> view.attempt() > 1, FaultTestCluster.TIMEOUT);
    measurement.print("the run continues after, ms", FaultMeasurement.since(moment).toMillis());
    RunView end = cluster.awaitEnd(training);
    assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
    assertThat(FaultTestCluster.modelOf(end)).isEqualTo(model);
    assertThat(Objects.requireNonNull(end.attempts().get(1).resumedFrom()))
        .isGreaterThanOrEqualTo(Objects.requireNonNull(before.checkpoint()).iteration());
    assertThat(second.losses()).as("losses that count towards the retry limit").isZero();
    others.forEach(run -> assertThat(cluster.awaitEnd(run).state()).isEqualTo(RunState.SUCCEEDED));
  }
}
