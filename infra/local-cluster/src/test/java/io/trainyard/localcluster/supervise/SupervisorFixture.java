package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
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
import org.junit.jupiter.api.io.TempDir;

/** A supervisor of fake processes, with a clock that the test moves. */
abstract class SupervisorFixture {
  static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);
  static final Topology TOPOLOGY = Topology.standard();

  final ManualClock clock = new ManualClock();
  final Map<String, FakeServiceProcess> children = new HashMap<>();
  final Set<String> readyServices = new HashSet<>();
  final Set<String> ignoringTerminate = new HashSet<>();
  final List<String> events = new ArrayList<>();
  boolean startable = true;
  double loadPerProcessor = 0.5;
  private long nextPid = 100;

  @TempDir Path logs;

  @SuppressWarnings("NullAway.Init")
  Supervisor supervisor;

  @BeforeEach
  void setUp() {
    Map<Service, Integer> ports = new HashMap<>();
    topology().services().forEach(service -> ports.put(service, 1));
    supervisor =
        new Supervisor(
            topology().services().stream().map(this::supervised).toList(),
            new ServiceEndpoints(ports, Map.of()),
            clock,
            new StartTimeout(() -> loadPerProcessor));
  }

  Topology topology() {
    return TOPOLOGY;
  }

  void ticks(int count) {
    for (int i = 0; i < count; i++) {
      supervisor.tick();
    }
  }

  FakeServiceProcess child(String service) {
    return Objects.requireNonNull(children.get(service), service);
  }

  State state(String service) {
    return status(service).state();
  }

  ServiceStatus status(String service) {
    return supervisor.status().stream()
        .filter(status -> status.name().equals(service))
        .findFirst()
        .orElseThrow();
  }

  SupervisedService supervised(Service service) {
    LaunchSpec launchSpec =
        new LaunchSpec(
            service,
            List.of(),
            Map.of(),
            Set.of(),
            Path.of(""),
            logs.resolve(service.name() + ".log"),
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
  static final class ManualClock extends Clock {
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
