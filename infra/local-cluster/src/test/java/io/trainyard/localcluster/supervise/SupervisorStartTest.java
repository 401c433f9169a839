package io.trainyard.localcluster.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of the start, and when it has failed. */
class SupervisorStartTest extends SupervisorFixture {
  @Test
  void startsNodesOnceTheDataServicesAreReady() {
    supervisor.start();
    ticks(3);
    assertThat(children.keySet()).containsExactlyInAnyOrder("kafka-1", "cassandra-1", "redis");
    assertThat(state("master-1")).isEqualTo(State.WAITING);

    readyServices.addAll(Set.of("kafka-1", "cassandra-1", "redis"));
    clock.move(Duration.ofMillis(100));
    ticks(3);

    assertThat(children.keySet()).contains("master-1", "worker-1", "worker-2");
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.STARTING);
    readyServices.addAll(Set.of("master-1", "worker-1", "worker-2"));
    for (int i = 0; i < 3; i++) {
      clock.move(Duration.ofMillis(100));
      supervisor.tick();
    }
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.READY);
  }

  @Test
  void failsTheStartWhenAServiceExitsTwiceBeforeItIsReady() {
    supervisor.start();
    child("cassandra-1").die(3);
    supervisor.tick();
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.STARTING);
    clock.move(Duration.ofSeconds(1));
    supervisor.tick();
    child("cassandra-1").die(3);
    ticks(2);

    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.FAILED);
    assertThat(supervisor.failure())
        .hasValueSatisfying(
            f -> assertThat(f.message()).contains("cassandra-1 ended with exit code 3"));
    assertThat(supervisor.allEnded()).isTrue();
  }

  @Test
  void aFailedStartShowsOnlyWhatItsLastProcessHasLogged() throws IOException {
    Path log = Files.writeString(logs.resolve("cassandra-1.log"), "ERROR of yesterday\n");
    supervisor.start();
    for (int attempt = 1; attempt <= 2; attempt++) {
      Files.writeString(log, "cause " + attempt + "\n", StandardOpenOption.APPEND);
      child("cassandra-1").die(2);
      supervisor.tick();
      clock.move(Duration.ofSeconds(1));
      supervisor.tick();
    }

    assertThat(supervisor.failure().orElseThrow().log().excerpt(12)).containsExactly("cause 2");
  }

  @Test
  void failsTheStartWhenAProgramCannotBeStarted() {
    startable = false;
    supervisor.start();
    clock.move(Duration.ofSeconds(1));
    ticks(2);

    assertThat(supervisor.failure())
        .hasValueSatisfying(f -> assertThat(f.why()).contains("no such program"));
  }

  @Test
  void failsTheStartWhenAServiceIsNeverReady() {
    supervisor.start();
    clock.move(Duration.ofSeconds(149));
    ticks(1);
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.STARTING);

    clock.move(Duration.ofSeconds(1));
    ticks(1);

    assertThat(supervisor.failure())
        .hasValueSatisfying(
            f -> assertThat(f.why()).isEqualTo("did not answer within 150 seconds"));
  }

  /** Windows reports a negative load. */
  @ParameterizedTest
  @ValueSource(doubles = {12, -0.5})
  void givesABusyComputerMoreTimeToStart(double load) {
    loadPerProcessor = load;
    supervisor.start();
    ticks(1);
    loadPerProcessor = 0.5;
    clock.move(Duration.ofSeconds(599));
    ticks(1);
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.STARTING);

    clock.move(Duration.ofSeconds(1));
    ticks(1);

    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.FAILED);
  }

  @Test
  void restartsANodeThatHangsWhileItStarts() {
    readyServices.addAll(Set.of("kafka-1", "cassandra-1", "redis", "master-1", "worker-1"));
    supervisor.start();
    ticks(6);
    FakeServiceProcess hanging = child("worker-2");

    workAndWait(hanging, Duration.ofMillis(100), 25);
    assertThat(hanging.killed).isFalse();
    workAndWait(hanging, Duration.ofMillis(4), 20);

    assertThat(hanging.killed).isTrue();
    assertThat(status("worker-2").why()).isEqualTo("hung for 20 seconds while it started");
    assertThat(status("worker-2").exitCode()).isNull();
    readyServices.add("worker-2");
    clock.move(Duration.ofSeconds(1));
    ticks(3);
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.READY);
  }

  @Test
  void doesNotRestartAStartingNodeBecauseTheComputerWasFrozen() {
    readyServices.addAll(Set.of("kafka-1", "cassandra-1", "redis", "master-1", "worker-1"));
    supervisor.start();
    ticks(6);
    FakeServiceProcess starting = child("worker-2");

    clock.move(Duration.ofSeconds(25));
    workAndWait(starting, Duration.ZERO, 19);
    assertThat(starting.killed).isFalse();
    workAndWait(starting, Duration.ZERO, 2);

    assertThat(starting.killed).isTrue();
  }

  @Test
  void doesNotRestartAWorkerThatWaitsForASlowMaster() {
    readyServices.addAll(Set.of("kafka-1", "cassandra-1", "redis"));
    supervisor.start();
    ticks(6);
    FakeServiceProcess waiting = child("worker-2");

    workAndWait(child("master-1"), Duration.ofMillis(60), 30);

    assertThat(waiting.killed).isFalse();
  }

  private void workAndWait(FakeServiceProcess process, Duration workPerSecond, int seconds) {
    for (int second = 0; second < seconds; second++) {
      process.cpuTime = process.cpuTime.plus(workPerSecond);
      clock.move(Duration.ofSeconds(1));
      ticks(3);
    }
  }
}
