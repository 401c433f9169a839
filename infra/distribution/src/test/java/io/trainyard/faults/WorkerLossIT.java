package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A worker is killed or terminated while it trains. */
@Tag("fault")
@InBothModes
class WorkerLossIT extends FaultTest {

  WorkerLossIT(Mode mode) {
    super(mode);
  }

  @Test
  void theRunOfAKilledWorkerContinuesAndResultsInTheSameModel() {
    FaultMeasurement measurement = cluster.measure("worker killed");
    ReferenceRun reference = cluster.referenceRun(null);
    String model = reference.model();
    String run = submit(reference.task());
    try (RecordingStreamListener stream = new RecordingStreamListener(cluster.client(), run)) {
      RunView before = cluster.awaitFirstCheckpoint(run);

      Instant moment = Instant.now();
      cluster.processes().kill(workerOf(before));

      RunView second = secondAttempt(run);
      measurement.print(
          "RUNNING again after", moment, startOfSecondAttempt(second), Duration.ofSeconds(20));
      assertThat(second.attempts().get(0).outcome()).isEqualTo("LOST");
      assertThat(second.attempts().get(1).resumedFrom())
          .isGreaterThanOrEqualTo(Objects.requireNonNull(before.checkpoint()).iteration());
      assertSameModel(model, run);
      new ClusterInvariants(cluster).checkStream(stream, run);
      measurement.print("gaps reported by the event stream", stream.gaps());
    }
  }

  @Test
  void aTerminatedWorkerSavesACheckpointAndHandsOverItsRun() {
    FaultMeasurement measurement = cluster.measure("worker terminated");
    ReferenceRun reference = cluster.referenceRun(null);
    String model = reference.model();
    String run = submit(reference.task());
    RunView before = cluster.awaitFirstCheckpoint(run);

    Instant moment = Instant.now();
    cluster.processes().terminate(workerOf(before));

    RunView handedOver =
        cluster.awaitRun(
            run,
            view -> !view.attempts().get(0).outcome().equals("OWNED"),
            FaultTestCluster.TIMEOUT);
    AttemptView first = handedOver.attempts().get(0);
    measurement.print(
        "checkpoint saved and run handed over after",
        moment,
        Objects.requireNonNull(first.endedAt()),
        Duration.ofSeconds(15));
    assertThat(first.outcome()).isEqualTo("HANDED_OVER");
    assertThat(first.why()).isEqualTo("SHUTDOWN");
    RunView second = secondAttempt(run);
    measurement.print(
        "RUNNING again after", Duration.between(moment, startOfSecondAttempt(second)));
    assertThat(second.attempts().get(1).resumedFrom()).isEqualTo(first.lastIteration());
    assertThat(second.losses()).isZero();
    assertSameModel(model, run);
  }

  private RunView secondAttempt(String run) {
    return cluster.awaitRun(
        run,
        view -> view.attempts().size() == 2 && view.attempts().get(1).resumedFrom() != null,
        FaultTestCluster.TIMEOUT);
  }

  private static Instant startOfSecondAttempt(RunView run) {
    return Objects.requireNonNull(run.attempts().get(1).startedAt());
  }

  private void assertSameModel(String model, String run) {
    RunView end = cluster.awaitEnd(run);
    assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
    assertThat(FaultTestCluster.modelOf(end)).as("hash of the model").isEqualTo(model);
    assertThat(end.attempts()).hasSize(2);
  }

  private static String workerOf(RunView run) {
    return Objects.requireNonNull(run.worker());
  }
}
