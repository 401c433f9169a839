package io.trainyard.tools.bench;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Ends the idle worker of the embedded mode, so that the next run starts one. For one thread. */
final class IdleWorker {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Longer than the 30 s for which the master wants a worker after an upload. */
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  private final BenchClusterReader reader;
  private final boolean embedded;
  private final SupervisorClient supervisor;
  private final Path demandFile;

  IdleWorker(BenchClusterReader reader, TrainyardHome home, boolean embedded) {
    this.reader = reader;
    this.embedded = embedded;
    this.supervisor = new SupervisorClient(home);
    this.demandFile = LocalClusterFolder.of(home, Topology.embedded()).demandFile();
  }

  /**
   * Returns once neither the supervisor nor the master has a worker.
   *
   * @return why a worker stays; empty if none does
   */
  Optional<String> end() throws IOException, InterruptedException {
    if (!embedded) {
      return Optional.of("the workers of a cluster keep running");
    }
    // While the file exists, the supervisor would replace the worker at once.
    if (!becomesTrue(() -> isBusy() || !Files.exists(demandFile)) || isBusy()) {
      return Optional.of("other work needs the worker");
    }
    List<String> running = running();
    if (running.size() > 1 || reader.workerCount() > 1) {
      return Optional.of("there are several workers");
    }
    for (String name : running) {
      remove(name);
    }
    return becomesTrue(() -> workers().isEmpty() && reader.workerCount() == 0)
        ? Optional.empty()
        : Optional.of("a worker still runs after " + TIMEOUT.toSeconds() + " s");
  }

  private void remove(String name) throws IOException {
    try {
      supervisor.removeWorker(name);
    } catch (LocalClusterException e) {
      // The supervisor may just have ended it for being idle.
      if (running().contains(name)) {
        throw e;
      }
    }
  }

  private boolean isBusy() {
    return reader.cluster().busy() > 0;
  }

  private List<String> running() {
    return workers().stream()
        .filter(worker -> worker.state() != ServiceStatus.State.STOPPING)
        .map(ServiceStatus::name)
        .toList();
  }

  private List<ServiceStatus> workers() {
    try {
      return supervisor.status().stream()
          .flatMap(status -> status.services().stream())
          .filter(service -> service.kind() == ServiceKind.WORKER)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean becomesTrue(BooleanSupplier condition) throws InterruptedException {
    return reader.poller().becomesTrue(condition, POLL_INTERVAL, TIMEOUT);
  }
}
