package io.trainyard.localcluster.supervise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SupervisorTest {
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);
  private static final Topology TOPOLOGY = Topology.standard();

  private final ManualClock clock = new ManualClock();
  private final Map<String, FakeServiceProcess> children = new HashMap<>();
  private final Set<String> readyServices = new HashSet<>();
  private final Set<String> ignoringTerminate = new HashSet<>();
  private final List<String> events = new ArrayList<>();
  private boolean startable = true;
  private double loadPerProcessor = 0.5;
  private long nextPid = 100;

  @SuppressWarnings("NullAway.Init")
  private Supervisor supervisor;

  @BeforeEach
  void setUp() {
    Map<Service, Integer> ports = new HashMap<>();
    TOPOLOGY.services().forEach(service -> ports.put(service, 1));
    supervisor =
        new Supervisor(
            TOPOLOGY.services().stream().map(this::supervised).toList(),
            new ServiceEndpoints(ports, Map.of()),
            clock,
            new StartTimeout(() -> loadPerProcessor));
  }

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
    supervisor.stop();
    Service third = new Service(ServiceKind.WORKER, 3);

    assertThatThrownBy(
            () ->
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

  @Test
  void givesABusyComputerMoreTimeToStart() {
    loadPerProcessor = 12;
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

  private void workAndWait(FakeServiceProcess process, Duration workPerSecond, int seconds) {
    for (int second = 0; second < seconds; second++) {
      process.cpuTime = process.cpuTime.plus(workPerSecond);
      clock.move(Duration.ofSeconds(1));
      ticks(3);
    }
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

    supervisor.stop();
    ticks(1);
    assertThat(child("master-1").isAlive()).isFalse();
    assertThat(child("kafka-1").isAlive()).isTrue();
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

    supervisor.stop();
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

  private void ticks(int count) {
    for (int i = 0; i < count; i++) {
      supervisor.tick();
    }
  }

  private FakeServiceProcess child(String service) {
    return Objects.requireNonNull(children.get(service), service);
  }

  private State state(String service) {
    return status(service).state();
  }

  private ServiceStatus status(String service) {
    return supervisor.status().stream()
        .filter(status -> status.name().equals(service))
        .findFirst()
        .orElseThrow();
  }

  private SupervisedService supervised(Service service) {
    LaunchSpec launchSpec =
        new LaunchSpec(
            service,
            List.of(),
            Map.of(),
            Set.of(),
            Path.of(""),
            Path.of("x.log"),
            SHUTDOWN_TIMEOUT);
    ReadinessPoller poller =
        new ReadinessPoller(() -> readyServices.contains(service.name()), Runnable::run, clock);
    return new SupervisedService(launchSpec, this::start, poller, clock, listener());
  }

  private FakeServiceProcess start(LaunchSpec launchSpec) throws IOException {
    if (!startable) {
      throw new IOException("no such program");
    }
    String name = launchSpec.service().name();
    FakeServiceProcess child = new FakeServiceProcess(nextPid++, !ignoringTerminate.contains(name));
    children.put(name, child);
    return child;
  }

  private ChildProcessListener listener() {
    return new ChildProcessListener() {
      @Override
      public void started(Service service, long pid) {
        events.add(service.name() + " " + pid + " started");
      }

      @Override
      public void ended(Service service, long pid, int exitCode) {
        events.add(service.name() + " " + pid + " ended " + exitCode);
      }

      @Override
      public void removed(Service service, long pid) {
        events.add("removed " + service.name());
      }
    };
  }

  /** Advances only when the test moves it. */
  private static final class ManualClock extends Clock {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    void move(Duration by) {
      now = now.plus(by);
    }

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }
}
