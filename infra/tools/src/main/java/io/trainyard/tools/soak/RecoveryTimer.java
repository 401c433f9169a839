package io.trainyard.tools.soak;

import io.trainyard.cli.await.Poller;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Measures how long the cluster or a run takes to recover from a fault. Thread-safe. */
record RecoveryTimer(SoakCluster cluster, TrainyardClient master, Poller poller) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /**
   * Seconds until the cluster is healthy and the service has a new process if its old one ended.
   */
  CompletableFuture<Double> untilUp(String service, Optional<Long> endedPid) {
    long from = System.nanoTime();
    return poller.pollUntilPresent(
        () -> isReplaced(service, endedPid) && isUp() ? seconds(from) : Optional.empty(),
        POLL_INTERVAL);
  }

  /** Seconds until the run continues. */
  CompletableFuture<Double> untilContinued(AffectedRun run) {
    long from = System.nanoTime();
    return poller.pollUntilPresent(
        () -> {
          try {
            return run.hasContinued(master.runs().find(run.runId()))
                ? seconds(from)
                : Optional.empty();
          } catch (TrainyardException e) {
            return Optional.empty();
          }
        },
        POLL_INTERVAL);
  }

  private Optional<Double> seconds(long from) {
    return Optional.of((System.nanoTime() - from) / 1e9);
  }

  private boolean isReplaced(String service, Optional<Long> endedPid) {
    return endedPid.isEmpty()
        || cluster
            .service(service)
            .map(ServiceStatus::pid)
            .filter(pid -> !pid.equals(endedPid.get()))
            .isPresent();
  }

  /** Returns whether every service answers and the master's health is UP. */
  boolean isUp() {
    List<ServiceStatus> services = cluster.services();
    if (services.isEmpty() || !services.stream().allMatch(ServiceStatus::isUp)) {
      return false;
    }
    try {
      return master.cluster().health().status() == Health.State.UP;
    } catch (TrainyardException e) {
      return false;
    }
  }
}
