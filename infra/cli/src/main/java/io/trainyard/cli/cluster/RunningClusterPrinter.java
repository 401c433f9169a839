package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Prints each change of state of the local cluster's services. For one thread. */
final class RunningClusterPrinter {
  private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(30);

  private final Console console;
  private final SupervisorClient supervisorClient;
  private final Map<String, ServiceStatus> shown = new HashMap<>();

  RunningClusterPrinter(Console console, SupervisorClient supervisorClient) {
    this.console = console;
    this.supervisorClient = supervisorClient;
  }

  /** Returns when the cluster ends. Ctrl+C ends this process only, with exit code 130. */
  void printUntilClusterEnds(LocalClusterStatus first) throws IOException {
    remember(first);
    ShutdownHook hook = new ShutdownHook("background-hint", this::printBackgroundHint);
    hook.install();
    console.print(
        "Watching the services. Ctrl+C ends this display; `trainyard down` stops the cluster. In"
            + " a script, use `trainyard up --detach`, which returns here.");
    Optional<ProcessHandle> supervisor = supervisorClient.process();
    StatusWatch watch = supervisorClient.watch();
    Optional<LocalClusterStatus> now = watch.next(UPDATE_TIMEOUT);
    while (now.isPresent()) {
      showChanges(now.get());
      now = watch.next(UPDATE_TIMEOUT);
    }
    supervisor.ifPresent(ending -> ending.onExit().join());
    hook.close();
    console.print("The local cluster has stopped.");
  }

  private void printBackgroundHint() {
    console.print("\nThe local cluster continues to run; `trainyard down` stops it.");
  }

  private void remember(LocalClusterStatus status) {
    status.services().forEach(service -> shown.put(service.name(), service));
  }

  private void showChanges(LocalClusterStatus status) {
    for (ServiceStatus service : status.services()) {
      ServiceStatus before = shown.put(service.name(), service);
      if (before == null || !stateText(before).equals(stateText(service))) {
        show(service, stateText(service));
      } else if (service.isUp() && service.restarts() > before.restarts()) {
        // The service restarted between two status updates.
        show(service, ServiceStatus.State.RESTARTING.name());
        show(service, stateText(service));
      }
    }
  }

  private void show(ServiceStatus service, String text) {
    LocalTime now = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS);
    console.print(now + "  " + service.name() + " " + text);
  }

  private static String stateText(ServiceStatus service) {
    return service.state() + (service.why() == null ? "" : ", " + service.why());
  }
}
