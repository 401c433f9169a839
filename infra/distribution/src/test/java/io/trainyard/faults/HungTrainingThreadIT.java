package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The training thread hangs while its process still sends heartbeats. */
@Tag("fault")
@InBothModes
class HungTrainingThreadIT extends FaultTest {

  HungTrainingThreadIT(Mode mode) {
    super(mode);
  }

  @Test
  void theRunIsHandedOverAndTheProcessRestarts() throws Exception {
    FaultMeasurement measurement = cluster.measure("training thread hangs");
    String run = submit(FaultTasks.endless());
    RunView before = cluster.awaitCheckpoint(run);
    String worker = Objects.requireNonNull(before.worker());
    ProcessHandle process = cluster.processes().process(worker);

    ThreadHangAgent.attach(process.pid(), cluster.cluster().home());
    long moment = FaultMeasurement.now();
    RunView second =
        cluster.awaitRun(
            run, view -> view.attempt() > 1 && view.progress() != null, FaultTestCluster.TIMEOUT);
    measurement.print(
        "the run trains again after", FaultMeasurement.since(moment), Duration.ofSeconds(90));
    AttemptView first = second.attempts().get(0);
    assertThat(first.outcome()).isEqualTo("HANDED_OVER");
    assertThat(first.why()).isEqualTo("STALLED");
    process.onExit().join();
    cluster.finishAfterEpoch(run);
  }
}
