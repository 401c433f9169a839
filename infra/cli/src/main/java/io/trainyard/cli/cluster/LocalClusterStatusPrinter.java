package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

public final class LocalClusterStatusPrinter {
  private static final double GIGABYTE = 1e9;
  private static final String READY = "ready";

  private final Console console;
  private final Function<ServiceStatus, String> states;

  LocalClusterStatusPrinter(Console console) {
    this(console, service -> service.state().name());
  }

  LocalClusterStatusPrinter(Console console, Function<ServiceStatus, String> states) {
    this.states = states;
    this.console = console;
  }

  /**
   * @param found whether the cluster ran before this command
   */
  void print(LocalClusterStatus status, boolean found) {
    print(status, found ? "running" : READY);
  }

  void print(LocalClusterStatus status, String state) {
    console.print(headline(status, state));
    if (status.movedAside() != null && state.equals(READY)) {
      console.print(
          "Data of an incompatible configuration was moved to " + status.movedAside() + ".");
    }
    printServices(status);
    if (status.isEmbedded()
        && status.move().isEmpty()
        && status.workers() + status.countExtraWorkers() == 0) {
      console.print("A worker starts when there is work, and stops a minute after it.");
    }
    if (status.countExtraWorkers() > 0) {
      console.print(
          "Extra workers for searches: %d. They stop a minute after their last work."
              .formatted(status.countExtraWorkers()));
    }
  }

  private static String headline(LocalClusterStatus status, String state) {
    // macOS does not report the memory.
    String memory =
        status.totalMemory() == 0 ? "" : memoryText(status.totalMemory()) + " of memory";
    Optional<MoveProgress> move = status.move();
    if (move.isPresent()) {
      return "The data is moving to %s: %s."
          .formatted(name(status.isEmbedded()), StartProgressPrinter.text(move.get()));
    } else if (status.isEmbedded()) {
      return sentence("The embedded mode is " + state, memory);
    } else if (isJoined(status)) {
      return sentence("The workers for the other computer's cluster are " + state, memory);
    }
    return sentence(
        "The %s local cluster is %s".formatted(status.topology(), state),
        copiesText(status) + (memory.isEmpty() ? "" : ", " + memory));
  }

  static boolean isJoined(LocalClusterStatus status) {
    return status.topology().equals(Topology.joined(0).name());
  }

  private static String sentence(String start, String facts) {
    return start + (facts.isEmpty() ? "" : ": " + facts) + ".";
  }

  /** Names a mode within a sentence. */
  public static String name(boolean embedded) {
    return embedded ? "the embedded mode" : "the local cluster";
  }

  void printServices(LocalClusterStatus status) {
    for (ServiceStatus service : status.services()) {
      console.print(
          String.format(
                  Locale.ROOT,
                  "  %-12s %-10s %-8s %-30s %8s %s",
                  service.name(),
                  states.apply(service),
                  service.pid() == null ? "-" : "pid " + service.pid(),
                  service.address(),
                  memoryText(status.memory().getOrDefault(service.name(), 0L)),
                  detail(service))
              .stripTrailing());
    }
  }

  static String memoryText(long bytes) {
    if (bytes == 0) {
      return "-";
    }
    return bytes < GIGABYTE
        ? String.format(Locale.ROOT, "%.0f MB", bytes / 1e6)
        : String.format(Locale.ROOT, "%.1f GB", bytes / GIGABYTE);
  }

  private static String copiesText(LocalClusterStatus status) {
    return status.copies() == 1 ? "one copy of the data" : status.copies() + " copies of the data";
  }

  private static String detail(ServiceStatus service) {
    if (service.why() != null) {
      return service.why();
    }
    return service.restarts() == 0 ? "" : "restarts: " + service.restarts();
  }
}
