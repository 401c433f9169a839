package io.trainyard.acceptance;

import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Kills services and keeps them unavailable: the processes that the supervisor starts in their
 * place are frozen until this is closed. Thread-safe.
 */
public final class ServiceOutage implements AutoCloseable {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

  private final SupervisorClient supervisorClient;
  private final Set<String> killed = new HashSet<>();
  private final Set<Long> handledPids = new HashSet<>();
  private final List<Long> frozenPids = new ArrayList<>();
  private final Thread thread = new Thread(this::watch, "service outage");
  private boolean over;

  public ServiceOutage(Path home) {
    this.supervisorClient = new SupervisorClient(TrainyardHome.open(home));
    thread.setDaemon(true);
    thread.start();
  }

  /** Kills these services like {@code kill -9}, and returns when they have exited. */
  public synchronized void kill(String... services) {
    for (ServiceStatus service : status().services()) {
      if (List.of(services).contains(service.name()) && service.pid() != null) {
        killed.add(service.name());
        handledPids.add(service.pid());
        Optional<ProcessHandle> process = ProcessHandle.of(service.pid());
        process.ifPresent(ProcessHandle::destroyForcibly);
        process.ifPresent(ending -> ending.onExit().join());
      }
    }
  }

  public LocalClusterStatus status() {
    try {
      return supervisorClient.status().orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void watch() {
    StatusWatch watch = supervisorClient.watch();
    try {
      Optional<LocalClusterStatus> now = watch.next(POLL_TIMEOUT);
      while (now.isPresent() && freezeRestarted(now.get())) {
        now = watch.next(POLL_TIMEOUT);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Freezes new processes of killed services. False when the outage is over. */
  private synchronized boolean freezeRestarted(LocalClusterStatus now) {
    for (ServiceStatus service : now.services()) {
      Long pid = service.pid();
      if (!over && pid != null && killed.contains(service.name()) && handledPids.add(pid)) {
        frozenPids.add(pid);
        signal("STOP", pid);
      }
    }
    return !over;
  }

  /** Lets the killed services start again. */
  @Override
  public synchronized void close() {
    over = true;
    frozenPids.forEach(pid -> signal("CONT", pid));
    frozenPids.clear();
  }

  private static void signal(String name, long pid) {
    List<String> kill = List.of("kill", "-" + name, Long.toString(pid));
    ShellCommand.Result sent = ShellCommand.run(Path.of("/"), Map.of(), kill);
    if (sent.exitCode() != 0 && ProcessHandle.of(pid).isPresent()) {
      throw new IllegalStateException(kill + ": " + sent.err());
    }
  }
}
