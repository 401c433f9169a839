package io.trainyard.faults;

import io.trainyard.acceptance.ShellCommand;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Kills, stops and freezes the processes of a local cluster by service name. Thread-safe. */
final class ClusterProcesses {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  private final SupervisorClient supervisorClient;

  ClusterProcesses(Path home) {
    this.supervisorClient = new SupervisorClient(TrainyardHome.open(home));
  }

  LocalClusterStatus status() {
    try {
      return supervisorClient
          .status()
          .orElseThrow(() -> new IllegalStateException("no supervisor answers"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ServiceStatus service(String name) {
    return status().services().stream()
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(name + " is not in " + status()));
  }

  /** The process of a running service. */
  ProcessHandle process(String service) {
    return ProcessHandle.of(Objects.requireNonNull(service(service).pid(), service))
        .orElseThrow(() -> new IllegalStateException(service + " has ended: " + status()));
  }

  /** Also true if it has been removed already, but not after a crash. */
  boolean isBeingRemoved(String name) {
    return status().services().stream()
        .filter(service -> service.name().equals(name))
        .allMatch(service -> service.state() == State.STOPPING || service.state() == State.DOWN);
  }

  /** The HTTP address of a node. */
  URI address(String node) {
    return URI.create(service(node).address());
  }

  /** The port of a data service on loopback. */
  int port(String service) {
    String address = service(service).address();
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  /** How often the supervisor has restarted a service. */
  int restarts(String service) {
    return service(service).restarts();
  }

  /** Kills a process like {@code kill -9}, and returns when it has exited. */
  void kill(String service) {
    kill(process(service));
  }

  static void kill(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().join();
  }

  /** Sends SIGTERM to a process, like an operating system that shuts down. */
  void terminate(String service) {
    process(service).destroy();
  }

  /** Freezes a process until the result is closed. */
  Frozen freeze(String service) {
    return freeze(process(service));
  }

  static Frozen freeze(ProcessHandle process) {
    signal("STOP", process);
    return new Frozen(process);
  }

  /** The names of services that start with the prefix, in the order of the status output. */
  List<String> namesStartingWith(String prefix) {
    return status().services().stream()
        .map(ServiceStatus::name)
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  /** A frozen process. */
  record Frozen(ProcessHandle process) implements AutoCloseable {
    /** Lets the process continue. */
    @Override
    public void close() {
      if (process.isAlive()) {
        signal("CONT", process);
      }
    }
  }

  private static void signal(String name, ProcessHandle process) {
    List<String> kill = List.of("kill", "-" + name, Long.toString(process.pid()));
    ShellCommand.Result sent = ShellCommand.run(Path.of("/"), Map.of(), kill);
    if (sent.exitCode() != 0) {
      throw new IllegalStateException(kill + ": " + sent.err());
    }
  }

  /** Waits until all services are up. */
  void awaitAllUp() {
    Awaitility.await()
        .atMost(START_TIMEOUT)
        .until(() -> status().services().stream().allMatch(ServiceStatus::isUp));
  }

  /** Kills all processes at once, and returns when they have exited. */
  void killAll() {
    List<ProcessHandle> all = all();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(process -> process.onExit().join());
  }

  /** All processes of the local cluster, the supervisor first. */
  List<ProcessHandle> all() {
    try {
      ProcessHandle supervisor = supervisorClient.process().orElseThrow();
      return Stream.concat(
              Stream.of(supervisor),
              status().services().stream().map(service -> process(service.name())))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
