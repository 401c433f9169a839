package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All processes are killed at once, the supervisor first. */
@InBothModes
@Tag("fault")
class EverythingLostIT extends FaultTest {

  EverythingLostIT(Mode mode) {
    super(mode);
  }

  @Test
  void allRunsExistAfterwardsAndActiveOnesContinue() {
    FaultMeasurement measurement = cluster.measure("all processes killed");
    // With a fixed number of workers, the model stays the same when other runs take the helper.
    // The embedded mode has no helper, and can share the reference run of the other tests.
    ReferenceRun reference = cluster.referenceRun(cluster.isEmbedded() ? null : 2);
    String model = reference.model();
    List<String> datasets = datasetIds();
    String training = submit(reference.task());
    RunView before = cluster.awaitFirstCheckpoint(training);
    List<String> others =
        List.of(submit(FaultTasks.brief()), submit(FaultTasks.brief()), submit(FaultTasks.brief()));

    cluster.killAll();
    long moment = FaultMeasurement.now();
    cluster.restart();
    cluster.blobs().verify(model);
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
    assertThat(datasetIds()).isEqualTo(datasets);
  }

  private List<String> datasetIds() {
    return cluster.client().datasets().list().datasets().stream().map(DatasetView::id).toList();
  }
}
