package io.trainyard.desktop.cluster;

import io.trainyard.contract.download.Download;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.SystemRequirements;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorLauncher;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts, changes and stops the local cluster through its supervisor. Its calls block, so use it in
 * tasks.
 */
public final class LocalClusterControl {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final TrainyardHome home;
  private final Map<String, String> environment;

  public LocalClusterControl(TrainyardHome home, Map<String, String> environment) {
    this.home = home;
    this.environment = Map.copyOf(environment);
  }

  /** The supervisor of this computer's cluster, or of its workers for another computer's one. */
  private SupervisorClient supervisor() {
    return new SupervisorClient(home.active());
  }

  /** Empty if the local cluster is not running. */
  public Optional<LocalClusterStatus> status() throws IOException {
    return supervisor().status();
  }

  /**
   * Starts the local cluster and returns when it is ready. Cancelling the task does not stop the
   * cluster.
   *
   * @param onJavaDownload is called only if this computer lacks the Java for Cassandra
   * @param onStatus receives each status on this thread
   * @throws LocalClusterException with a sentence for users if the start failed
   */
  public LocalClusterStatus start(
      boolean full,
      TaskProgressReporter progress,
      Download.Progress onJavaDownload,
      Consumer<LocalClusterStatus> onStatus)
      throws IOException, InterruptedException {
    Optional<LocalClusterStatus> now = supervisor().status();
    if (now.isPresent() && !now.get().phase().isAlive()) {
      supervisor().process().ifPresent(ending -> ending.onExit().join());
      now = Optional.empty();
    }
    if (now.isEmpty()) {
      Topology topology = full ? Topology.full() : Topology.standard();
      RequestedPorts ports = RequestedPorts.parse(environment.getOrDefault("TRAINYARD_PORTS", ""));
      SupervisorOptions options = SupervisorOptions.of(home.active(), topology, ports);
      SystemRequirements.prepare(options.topology(), environment, onJavaDownload);
      new SupervisorLauncher(options).start(Map.of());
    }
    return awaitReady(progress, onStatus);
  }

  private LocalClusterStatus awaitReady(
      TaskProgressReporter progress, Consumer<LocalClusterStatus> onStatus)
      throws IOException, InterruptedException {
    StatusWatch watch = supervisor().watch();
    while (!progress.isCancelled()) {
      LocalClusterStatus now =
          watch
              .next(POLL_INTERVAL)
              .orElseThrow(
                  () ->
                      new LocalClusterException(
                          "The supervisor stopped before the cluster was ready; see "
                              + home.supervisorLog()
                              + "."));
      onStatus.accept(now);
      long up = now.services().stream().filter(ServiceStatus::isUp).count();
      progress.report(
          now.services().isEmpty()
              ? TaskProgressReporter.UNKNOWN
              : (double) up / now.services().size(),
          "");
      if (now.phase() == LocalClusterPhase.READY) {
        return now;
      }
      if (now.phase() == LocalClusterPhase.FAILED) {
        new LocalClusterShutdown(supervisor()).requestShutdown();
        String lines = String.join("\n", now.excerpt());
        throw new LocalClusterException(now.failure() + (lines.isBlank() ? "" : "\n" + lines));
      }
    }
    throw new InterruptedException();
  }

  /** Starts another worker; returns before it is ready. */
  public void addWorker() throws IOException {
    supervisor().addWorker();
  }

  /** Asks a worker to hand over its run and stop; returns before it stops. */
  public void removeWorker(String name) throws IOException {
    supervisor().removeWorker(name);
  }

  /** Stops the cluster and waits for its end. Active runs continue after the next start. */
  public void stop() throws IOException, InterruptedException {
    new LocalClusterShutdown(supervisor()).shutDown();
  }
}
