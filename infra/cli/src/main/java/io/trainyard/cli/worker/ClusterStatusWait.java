package io.trainyard.cli.worker;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/** Waits for a change of the local cluster after a worker was added or removed. For one thread. */
record ClusterStatusWait(SupervisorClient supervisor) {
  /** The supervisor gives a worker this long to start on a busy computer. */
  private static final Duration LONGEST = Duration.ofMinutes(10);

  /**
   * Returns the first status that meets the condition.
   *
   * @param otherwise the rest of the error message after "The worker "
   * @throws LocalClusterException if no status meets the condition in time, or the cluster stops
   */
  LocalClusterStatus awaitStatus(Predicate<LocalClusterStatus> condition, String otherwise)
      throws IOException {
    StatusWatch watch = supervisor.watch();
    long end = System.nanoTime() + LONGEST.toNanos();
    while (true) {
      Duration left = Duration.ofNanos(Math.max(0, end - System.nanoTime()));
      LocalClusterStatus status =
          watch
              .next(left)
              .orElseThrow(() -> new LocalClusterException("The local cluster has stopped."));
      if (condition.test(status)) {
        return status;
      }
      if (left.isZero()) {
        throw new LocalClusterException("The worker " + otherwise + ".");
      }
    }
  }
}
