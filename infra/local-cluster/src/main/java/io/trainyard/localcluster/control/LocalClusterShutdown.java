package io.trainyard.localcluster.control;

import io.trainyard.localcluster.process.OrphanProcessCleanup;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Stops the local cluster that runs in a home folder, even if its supervisor does not answer.
 * Thread-safe.
 */
public final class LocalClusterShutdown {
  /** This outlasts the shutdown of the nodes and services, with their class archives. */
  private static final Duration TIMEOUT = Duration.ofSeconds(100);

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
    requestShutdown();
    if (process.isPresent() && !awaitExit(process.get())) {
      process.get().destroyForcibly();
      if (!awaitExit(process.get())) {
        throw new IOException(
            "The supervisor, process " + process.get().pid() + ", cannot be stopped.");
      }
    }
  }

  private static boolean awaitExit(ProcessHandle process) throws InterruptedException {
    return OrphanProcessCleanup.awaitExits(List.of(process), TIMEOUT);
  }
}
