package io.trainyard.faults;

import io.trainyard.acceptance.TestCluster;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that the fault tests of helpers share. It starts with one worker, so the class that
 * adds workers runs last.
 */
final class HelperCluster {
  static final String NAME = "cluster for helpers";

  private static @Nullable TestCluster running;
  private static int runningThreads;

  private HelperCluster() {}

  /** Starts the cluster, unless it is running with this number of threads. */
  static synchronized TestCluster withThreads(int threads) {
    if (running == null || !running.isOpen() || runningThreads != threads) {
      Map<String, String> settings =
          Map.of("TRAINYARD_PORTS", "any", "TRAINYARD_THREADS", Integer.toString(threads));
      running = TestCluster.start(settings, "--workers", "1");
      runningThreads = threads;
    }
    return running;
  }
}
