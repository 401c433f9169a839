package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.telemetry.Heartbeat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerRegistryTest {
  private final ManualTimer timer = new ManualTimer();
  private final WorkerRegistry registry = new WorkerRegistry(timer);

  @Test
  void forgottenWorkerReappearsOnlyWithANewProcess() {
    receive("worker-3", 5);
    receive("worker-1", 2);

    registry.forget("worker-3", 5);
    // Sent before the process ended, read afterwards.
    receive("worker-3", 5);
    assertThat(registry.all())
        .extracting(receivedHeartbeat -> receivedHeartbeat.heartbeat().owner().workerId())
        .containsExactly("worker-1");

    receive("worker-3", 9);
    assertThat(registry.all()).hasSize(2);
  }

  @Test
  void newerProcessIsKeptIfAnOlderOneIsForgotten() {
    receive("worker-3", 9);

    registry.forget("worker-3", 5);

    assertThat(registry.all()).hasSize(1);
  }

  @Test
  void workerThatShutsDownIsForgotten() {
    receive("worker-3", 5);

    registry.onHeartbeat(TestHeartbeat.of(new Owner("worker-3", 5)).leaving(), Instant.EPOCH);
    assertThat(registry.all()).isEmpty();

    receive("worker-3", 9);
    assertThat(registry.all()).hasSize(1);
  }

  @Test
  void workerIsNoLongerListedAnHourAfterItsLastHeartbeat() {
    receive("worker-1", 2);
    timer.pass(Duration.ofMinutes(59));
    assertThat(registry.all()).hasSize(1);

    timer.pass(Duration.ofMinutes(1));
    assertThat(registry.all()).isEmpty();

    receive("worker-1", 2);
    assertThat(registry.all()).hasSize(1);
  }

  @Test
  void aWorkerHelpsAsSoonAsItSaysSo() {
    registry.onHeartbeat(
        new Heartbeat.OfWorker(
            new Owner("worker-2", 2),
            0,
            "a",
            "cpu",
            1,
            1,
            List.of(),
            List.of(),
            List.of(),
            false,
            null,
            Instant.EPOCH,
            null,
            "3f2a"),
        Instant.EPOCH);

    assertThat(registry.up()).extracting(Heartbeat.OfWorker::helpedRunId).containsExactly("3f2a");
  }

  private void receive(String worker, long incarnation) {
    registry.onHeartbeat(TestHeartbeat.of(new Owner(worker, incarnation)).build(), Instant.EPOCH);
  }
}
