package io.trainyard.localcluster.running;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.system.script.queue.ScriptWorkspace;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the worker of the embedded mode as {@link WorkerDemand} says. Its thread ends
 * with the process.
 */
public final class OnDemandWorker {

  private static final int INTERVAL_MILLIS = 200;

  private OnDemandWorker() {}

  /**
   * Does nothing for a cluster.
   *
   * @param atOnce whether the worker starts beside the master, because work is about to come
   */
  public static void startFor(LocalCluster cluster, boolean atOnce) throws IOException {
    LocalClusterConfig config = cluster.workers().config();
    if (!config.topology().isEmbedded()) {
      return;
    }
    if (atOnce) {
      cluster.workers().addOnDemand();
    }
    WorkerDemand demand =
        new WorkerDemand(
            config.folder().demandFile(),
            config.folder().expectedWorkFile(),
            Clock.systemUTC(),
            atOnce);
    var _ =
        Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "on-demand-worker"))
            .scheduleWithFixedDelay(
                () -> tick(cluster, demand), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Lets the running embedded mode start its worker while a command still prepares the work. */
  public static void announceWork(TrainyardHome home) {
    try {
      Files.write(LocalClusterFolder.of(home, Topology.embedded()).expectedWorkFile(), new byte[0]);
    } catch (IOException e) {
      log().atDebug().setCause(e).log("the worker starts only when the work has come");
    }
  }

  private static void tick(LocalCluster cluster, WorkerDemand demand) {
    if (!cluster.supervisor().snapshot().phase().isAlive()) {
      return;
    }
    try {
      // Only a worker sends what an interrupted script has left.
      boolean owed =
          cluster.workers().config().home().workspaces().all().stream()
              .anyMatch(ScriptWorkspace::isPending);
      WorkerDemand.Action wanted = demand.next();
      switch (owed ? WorkerDemand.Action.START : wanted) {
        case START -> cluster.workers().addOnDemand();
        case STOP -> cluster.workers().removeOnDemand();
        case KEEP -> {}
      }
    } catch (IOException | RuntimeException e) {
      // An uncaught exception would cancel all later ticks.
      log().atWarn().addKeyValue("why", e.toString()).log("the worker stays as it is");
    }
  }

  /** The logger is no constant, because commands would wait for the logging to start. */
  private static Logger log() {
    return LoggerFactory.getLogger(OnDemandWorker.class);
  }
}
