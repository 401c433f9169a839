package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.process.OrphanProcessCleanup;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Stops the local cluster that runs in a home folder, even if its supervisor does not answer.
 * Thread-safe.
 */
public final class LocalClusterShutdown {
  /** This outlasts the shutdown of the scripts, nodes and services, with their class archives. */
  private static final Duration TIMEOUT = ScriptWorkspaces.TIME_TO_STOP.plusSeconds(100);

  /** Most shutdowns are over sooner, and need no explanation. */
  private static final Duration SILENCE = Duration.ofSeconds(5);

  private final SupervisorClient supervisorClient;
  private final Optional<ProcessHandle> process;

  public LocalClusterShutdown(SupervisorClient supervisorClient) throws IOException {
    this.supervisorClient = supervisorClient;
    this.process = supervisorClient.process();
  }

  public boolean isNeeded() {
    return process.isPresent();
  }

  /** Asks the supervisor to shut down, with a signal if it does not answer. Blocks for seconds. */
  public void requestShutdown() throws IOException {
    if (!isAccepted()) {
      process.ifPresent(ProcessHandle::destroy);
    }
  }

  private boolean isAccepted() throws IOException {
    try {
      return supervisorClient.down().isPresent();
    } catch (SocketTimeoutException e) {
      return false;
    }
  }

  /** Shuts the cluster down and returns once it has exited. Kills a supervisor that hangs. */
  public void shutDown() throws IOException, InterruptedException {
    shutDown(sentence -> {});
  }

  /** Shuts down in the same way, and tells the listener once about each thing that takes long. */
  public void shutDown(Consumer<String> waits) throws IOException, InterruptedException {
    requestShutdown();
    if (process.isPresent() && !awaitExit(process.get(), waits)) {
      process.get().destroyForcibly();
      if (!OrphanProcessCleanup.awaitExits(List.of(process.get()), TIMEOUT)) {
        throw new IOException(
            "The supervisor, process " + process.get().pid() + ", cannot be stopped.");
      }
    }
  }

  private boolean awaitExit(ProcessHandle supervisor, Consumer<String> waits)
      throws InterruptedException {
    Set<String> said = new HashSet<>();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!OrphanProcessCleanup.awaitExits(List.of(supervisor), SILENCE)) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      waitingFor().stream().filter(said::add).forEach(waits);
    }
    return true;
  }

  private List<String> waitingFor() {
    try {
      // Its answer to a repeated request is the status, and comes within seconds or never.
      return supervisorClient.down().map(LocalClusterShutdown::waitingFor).orElse(List.of());
    } catch (IOException | LocalClusterException e) {

      return List.of(
          "Waiting for the supervisor, which does not answer (at most %d s) ..."
              .formatted(TIMEOUT.toSeconds()));
    }
  }

  static List<String> waitingFor(LocalClusterStatus status) {
    if (status.services().isEmpty()) {
      return List.of("Waiting for the start that is under way to break off ...");
    }
    return status.services().stream()
        .filter(service -> service.state() == ServiceStatus.State.STOPPING)
        .map(one -> one.name() + ", which " + Objects.requireNonNullElse(one.why(), "shuts down"))
        .map(what -> "Waiting for " + what + " ...")
        .toList();
  }
}
