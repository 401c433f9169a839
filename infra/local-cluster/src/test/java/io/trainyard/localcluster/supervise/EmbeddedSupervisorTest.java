package io.trainyard.localcluster.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Topology;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EmbeddedSupervisorTest extends SupervisorFixture {
  @Override
  Topology topology() {
    return Topology.embedded().withWorkers(1);
  }

  @BeforeEach
  void startMaster() {
    readyServices.add("master-1");
    supervisor.start();
    ticks(4);
  }

  @Test
  void isReadyWithItsMasterWhileTheWorkerStarts() {
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.READY);
    assertThat(status("worker-1").state()).isEqualTo(ServiceStatus.State.STARTING);
  }

  @Test
  void restartsANodeThatStandsStill() {
    FakeServiceProcess worker = silentWorker();

    check(2, Duration.ZERO);
    assertThat(worker.killed).isFalse();
    check(1, Duration.ZERO);
    ticks(1);

    assertThat(worker.killed).isTrue();
    assertThat(status("worker-1").why()).isEqualTo("did not answer any more");
  }

  @Test
  void waitsLongerForANodeThatComputes() {
    FakeServiceProcess worker = silentWorker();

    check(11, Duration.ofSeconds(1));
    assertThat(worker.killed).isFalse();
    check(1, Duration.ofSeconds(1));

    assertThat(worker.killed).isTrue();
  }

  @Test
  void theSleepOfTheComputerKillsNothing() {
    FakeServiceProcess worker = silentWorker();
    clock.move(Duration.ofHours(8));
    check(1, Duration.ZERO);
    readyServices.add("worker-1");

    check(20, Duration.ZERO);

    assertThat(worker.killed).isFalse();
  }

  private FakeServiceProcess silentWorker() {
    readyServices.add("worker-1");
    check(2, Duration.ZERO);
    assertThat(status("worker-1").isUp()).isTrue();
    readyServices.remove("worker-1");
    return child("worker-1");
  }

  private void check(int times, Duration work) {
    for (int i = 0; i < times; i++) {
      child("worker-1").cpuTime = child("worker-1").cpuTime.plus(work);
      clock.move(Duration.ofSeconds(5));
      ticks(2);
    }
  }
}
