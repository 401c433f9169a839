package io.trainyard.cli;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.SystemRequirements;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorLauncher;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.process.ServiceLogFile;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Starts the local cluster and prints its progress. For one thread. */
public final class LocalClusterStartup {
  private static final Duration REDRAW = Duration.ofSeconds(1);
  private static final int EXCERPT_LINES = 12;

  private final Console console;
  private final SupervisorClient supervisorClient;
  private final Set<String> reportedUp = new HashSet<>();
  private Instant startedAt = Instant.now();

  public LocalClusterStartup(Console console, SupervisorClient supervisorClient) {
    this.console = console;
    this.supervisorClient = supervisorClient;
  }

  /**
   * Returns once the cluster is ready, at once if it already was.
   *
   * @throws LocalClusterException if it could not be started; the last lines of the log are printed
   *     first
   */
  public LocalClusterStatus awaitReady(SupervisorOptions wanted)
      throws IOException, InterruptedException {
    return awaitReady(wanted, Map.of());
  }

  /** The same, with default values for environment variables of a cluster that this call starts. */
  public LocalClusterStatus awaitReady(SupervisorOptions wanted, Map<String, String> defaults)
      throws IOException, InterruptedException {
    Optional<LocalClusterStatus> now = supervisorClient.status();
    if (now.isPresent() && now.get().phase() == LocalClusterPhase.READY) {
      return now.get();
    }
    if (now.isPresent() && !now.get().phase().isAlive()) {
      awaitEnd();
      now = Optional.empty();
    }
    if (now.isEmpty()) {
      prepare(wanted.topology());
      console.print(
          wanted.topology().isJoined()
              ? "Starting workers for the cluster that this computer has joined ..."
              : "Starting the " + wanted.topology().name() + " local cluster ...");
      new SupervisorLauncher(wanted).start(defaults);
    }
    Thread hook = new Thread(this::printBackgroundHint, "background-hint");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return follow(wanted);
    } finally {
      Runtime.getRuntime().removeShutdownHook(hook);
    }
  }

  private void prepare(Topology topology) throws InterruptedException {
    TransferProgressLine line =
        new TransferProgressLine(TerminalOutput.of(console), true, "Java 17", "Unpacking Java 17");
    AtomicBoolean announced = new AtomicBoolean();
    try {
      SystemRequirements.prepare(
          topology,
          console.environment(),
          (bytes, of) -> {
            if (!announced.getAndSet(true)) {
              console.print("Downloading Java 17, which Cassandra needs ...");
            }
            line.moved(bytes, of == 0 ? -1 : of);
          });
    } finally {
      line.clear();
    }
    startedAt = Instant.now();
  }

  private void printBackgroundHint() {
    console.print(
        "\nThe local cluster continues to start in the background. `trainyard status` shows its"
            + " progress; `trainyard down` stops it.");
  }

  private LocalClusterStatus follow(SupervisorOptions wanted)
      throws IOException, InterruptedException {
    StatusWatch watch = supervisorClient.watch();
    while (true) {
      Optional<LocalClusterStatus> now = watch.next(REDRAW);
      if (now.isEmpty()) {
        throw supervisorEnded(wanted);
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      show(now.get());
      if (now.get().phase() == LocalClusterPhase.READY) {
        console.showTransient("");
        return now.get();
      }
      if (now.get().phase() == LocalClusterPhase.FAILED) {
        throw failed(now.get());
      }
    }
  }

  private void show(LocalClusterStatus now) {
    for (ServiceStatus service : now.services()) {
      if (service.isUp() && reportedUp.add(service.name())) {
        console.showTransient("");
        console.print(
            String.format(
                Locale.ROOT,
                "  %-12s ready after %4.1f s  %s",
                service.name(),
                seconds(),
                service.address()));
      }
    }
    console.showTransient(
        String.format(Locale.ROOT, "  %.0f s, waiting for %s", seconds(), waitingFor(now)));
  }

  private static String waitingFor(LocalClusterStatus now) {
    if (now.services().isEmpty()) {
      return "the supervisor";
    }
    return now.services().stream()
        .filter(service -> !service.isUp())
        .map(ServiceStatus::name)
        .collect(Collectors.joining(", "));
  }

  private LocalClusterException failed(LocalClusterStatus now) throws IOException {
    console.showTransient("");
    now.excerpt().forEach(line -> console.errorWriter().println("  | " + line));
    new LocalClusterShutdown(supervisorClient).requestShutdown();
    return new LocalClusterException(String.valueOf(now.failure()));
  }

  private LocalClusterException supervisorEnded(SupervisorOptions wanted) throws IOException {
    console.showTransient("");
    ServiceLogFile log = new ServiceLogFile(wanted.home().supervisorLog());
    List<String> lines = log.excerpt(EXCERPT_LINES);
    lines.forEach(line -> console.errorWriter().println("  | " + line));
    return new LocalClusterException(
        "The supervisor ended before the local cluster was ready; see " + log.path() + ".");
  }

  private void awaitEnd() throws IOException {
    supervisorClient.process().ifPresent(ending -> ending.onExit().join());
  }

  private double seconds() {
    return Duration.between(startedAt, Instant.now()).toMillis() / 1000.0;
  }
}
