package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A worker cannot reach the brokers for some time, while its process and the cluster work. */
@Tag("fault")
class PartitionIT extends FaultTest {
  private static final String SUSPENDED = "trainyard_run_suspended_total";
  private static final Duration SHORT_INTERRUPTION = Duration.ofSeconds(10);
  private static final Duration LONG_INTERRUPTION = Duration.ofSeconds(60);

  @Test
  void aShortInterruptionChangesNothingAndALongOneReassignsTheRunOnce() {
    try (BrokerProxy proxy = BrokerProxy.start(cluster);
        UnsupervisedNode worker =
            UnsupervisedNode.worker(
                cluster,
                "worker-disconnected",
                Map.of("TRAINYARD_KAFKA_BOOTSTRAP", proxy.bootstrap()))) {
      String run = startRunOn(worker);
      interruptBriefly(run, proxy, worker);
      interruptForLong(run, proxy, worker);
      cluster.finishAfterEpoch(run);
      assertThat(cluster.runs().find(run).attempts()).as("attempts").hasSize(2);
      assertThat(worker.isAlive()).as("the process still runs").isTrue();
    }
  }

  private void interruptBriefly(String run, BrokerProxy proxy, UnsupervisedNode worker) {
    FaultMeasurement measurement = new FaultMeasurement("worker disconnected for 10 s");
    long moment = FaultMeasurement.now();
    proxy.cut();
    FaultMeasurement.awaitElapsed(moment, SHORT_INTERRUPTION);
    proxy.restore();

    long restored = FaultMeasurement.now();
    long saved = FaultTestCluster.checkpointIteration(cluster.runs().find(run));
    RunView after =
        cluster.awaitRun(
            run,
            view -> FaultTestCluster.checkpointIteration(view) > saved,
            FaultTestCluster.TIMEOUT);
    measurement.print(
        "new checkpoint after the reconnection, ms", FaultMeasurement.since(restored).toMillis());
    assertThat(after.attempts()).as("attempts").hasSize(1);
    assertThat(after.losses()).isZero();
    assertThat(after.worker()).isEqualTo(worker.name());
    assertThat(worker.metric(SUSPENDED)).isZero();
  }

  private void interruptForLong(String run, BrokerProxy proxy, UnsupervisedNode worker) {
    FaultMeasurement measurement = new FaultMeasurement("worker disconnected for 60 s");
    long moment = FaultMeasurement.now();
    Instant time = Instant.now();
    proxy.cut();
    RunView second =
        cluster.awaitRun(
            run, view -> view.attempt() > 1 && view.worker() != null, FaultTestCluster.TIMEOUT);
    measurement.print(
        "reassigned after",
        time,
        Objects.requireNonNull(second.attempts().get(1).openedAt()),
        Duration.ofSeconds(25));
    AttemptView first = second.attempts().get(0);
    assertThat(first.outcome()).isEqualTo("LOST");
    assertThat(second.worker()).isNotEqualTo(worker.name());

    await("the worker suspends its training")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() -> worker.metric(SUSPENDED) > 0);
    measurement.print(
        "the worker suspends its training after, ms", FaultMeasurement.since(moment).toMillis());
    assertThat(worker.client().cluster().status().run())
        .as("the run that the worker still holds")
        .isNotNull();
    FaultMeasurement.awaitElapsed(moment, LONG_INTERRUPTION);
    proxy.restore();

    long restored = FaultMeasurement.now();
    await("the worker gives up the run")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() -> worker.client().cluster().status().run() == null);
    measurement.print(
        "the worker gives up the run after the reconnection, ms",
        FaultMeasurement.since(restored).toMillis());
  }
}
