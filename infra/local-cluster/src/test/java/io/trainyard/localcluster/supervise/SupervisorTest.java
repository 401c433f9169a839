package io.trainyard.localcluster.supervise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How running services are added, restarted and stopped. */
class SupervisorTest extends SupervisorFixture {
  @Test
  void addsAndRemovesAWorkerWhileTheClusterRuns() {
    ready();
    Service third = new Service(ServiceKind.WORKER, 3);
    readyServices.add("worker-3");

    supervisor.add(supervised(third), new ServiceEndpoints(Map.of(third, 7), Map.of()));
    ticks(3);

    assertThat(state("worker-3")).isEqualTo(State.UP);
    assertThat(status("worker-3").address()).isEqualTo("http://127.0.0.1:7");
    assertThat(names()).containsSubsequence("worker-2", "worker-3", "kafka-1");
    supervisor.retire("worker-3");
    assertThat(state("worker-3")).isEqualTo(State.STOPPING);
    child("worker-3").die(0);
    ticks(1);

    assertThat(names()).doesNotContain("worker-3").hasSize(TOPOLOGY.services().size());
    assertThat(events).contains("removed worker-3");
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.READY);
  }

  @Test
  void refusesToAddAServiceDuringShutdown() {
    ready();
    supervisor.stopAfter(CompletableFuture.completedFuture(null));
    Service third = new Service(ServiceKind.WORKER, 3);

    assertThatThrownBy(() ->
            supervisor.add(supervised(third), new ServiceEndpoints(Map.of(third, 7), Map.of())))
        .isInstanceOf(LocalClusterException.class);
  }

  private List<String> names() {
    return supervisor.status().stream().map(ServiceStatus::name).toList();
  }

  @Test
  void restartsAnExitedServiceAfterAGrowingDelay() {
    ready();
    FakeServiceProcess first = child("redis");
    first.die(137);
    ticks(1);
    assertThat(state("redis")).isEqualTo(State.RESTARTING);
    assertThat(status("redis").why()).isEqualTo("ended with exit code 137");
    assertThat(status("redis").exitCode()).isEqualTo(137);

    clock.move(Duration.ofMillis(900));
    supervisor.tick();
    assertThat(child("redis")).isSameAs(first);
    clock.move(Duration.ofMillis(100));
    supervisor.tick();

    assertThat(child("redis")).isNotSameAs(first);
    assertThat(status("redis").restarts()).isEqualTo(1);
    ticks(3);
    child("redis").die(1);
    supervisor.tick();
    clock.move(Duration.ofMillis(1900));
    supervisor.tick();
    assertThat(state("redis")).isEqualTo(State.RESTARTING);
    clock.move(Duration.ofMillis(100));
    supervisor.tick();
    assertThat(status("redis").restarts()).isEqualTo(2);
  }

  @Test
  void notifiesTheListenerOfExits() {
    ready();
    long pid = child("worker-1").pid();
    events.clear();

    child("worker-1").die(9);
    supervisor.tick();

    assertThat(events).containsExactly("worker-1 " + pid + " ended 9");
  }

  @Test
  void reportsAnUnresponsiveServiceAndDoesNotRestartIt() {
    ready();
    FakeServiceProcess kafka = child("kafka-1");
    readyServices.remove("kafka-1");
    for (int i = 0; i < 6; i++) {
      clock.move(Duration.ofSeconds(5));
      supervisor.tick();
    }
    assertThat(state("kafka-1")).isEqualTo(State.SILENT);
    assertThat(kafka.isAlive()).isTrue();

    readyServices.add("kafka-1");
    clock.move(Duration.ofSeconds(5));
    ticks(2);

    assertThat(state("kafka-1")).isEqualTo(State.UP);
  }

  @Test
  void stopsNodesBeforeTheDataServices() {
    ready();
    ignoringTerminate.add("worker-1");
    child("worker-1").die(0);
    supervisor.tick();
    clock.move(Duration.ofSeconds(1));
    ticks(3);

    supervisor.stopAfter(CompletableFuture.completedFuture(null));
    ticks(1);
    assertThat(child("master-1").isAlive()).isFalse();
    assertThat(child("kafka-1").isAlive()).isTrue();
    assertThat(status("worker-1").why())
        .startsWith("saves a checkpoint")
        .endsWith("(at most " + SHUTDOWN_TIMEOUT.toSeconds() + " s)");
    clock.move(SHUTDOWN_TIMEOUT);
    ticks(3);

    assertThat(child("worker-1").killed).isTrue();
    assertThat(child("kafka-1").isAlive()).isFalse();
    assertThat(child("kafka-1").killed).isFalse();
    assertThat(supervisor.allEnded()).isTrue();
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.STOPPED);
  }

  @Test
  void restartsNothingDuringShutdown() {
    ready();
    child("redis").die(1);
    supervisor.tick();

    supervisor.stopAfter(CompletableFuture.completedFuture(null));
    clock.move(Duration.ofMinutes(1));
    ticks(3);

    assertThat(state("redis")).isEqualTo(State.DOWN);
    assertThat(children.values()).noneMatch(FakeServiceProcess::isAlive);
  }

  @Test
  void aStoppedServiceStaysDownUntilItIsStarted() {
    ready();
    supervisor.stopService("redis");
    clock.move(Duration.ofMinutes(1));
    ticks(2);
    assertThat(state("redis")).isEqualTo(State.DOWN);

    supervisor.startService("redis");
    ticks(3);

    assertThat(state("redis")).isEqualTo(State.UP);
  }

  private void ready() {
    TOPOLOGY.services().forEach(service -> readyServices.add(service.name()));
    supervisor.start();
    ticks(6);
    assertThat(supervisor.phase()).isEqualTo(LocalClusterPhase.READY);
  }
}
