package io.trainyard.localcluster.running;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchView;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.process.ComputerMemory;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.SupervisorThread.Snapshot;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the master for its searches, and starts and stops workers as {@link ExtraWorkerPlan} says.
 * Its thread ends with the supervisor's process.
 */
public record ExtraWorkers(LocalCluster cluster, ExtraWorkerPlan plan, MasterQuery query) {
  private static final Logger LOG = LoggerFactory.getLogger(ExtraWorkers.class);
  private static final int INTERVAL_SECONDS = 5;

  /** Does nothing if the workers of the cluster are enough for its threads. */
  public static void startFor(LocalCluster cluster, ThreadLimit limit) throws IOException {
    LocalClusterConfig config = cluster.workers().config();
    ExtraWorkerPlan plan = new ExtraWorkerPlan(limit, config.nodeIdPrefix(), Clock.systemUTC());
    if (plan.mostWorkers() > Math.max(1, config.topology().workers())) {
      ExtraWorkers extra =
          new ExtraWorkers(cluster, plan, new MasterQuery(config.home().token().bearer()));
      var _ =
          Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "extra-workers"))
              .scheduleWithFixedDelay(extra::tick, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }
  }

  private void tick() {
    Snapshot now = cluster.supervisor().snapshot();
    Optional<String> master = MasterQuery.masterToAsk(now.services());
    // Without a worker, the embedded mode runs no search, so its master is not asked.
    if (now.phase() != LocalClusterPhase.READY || master.isEmpty() || cluster.workers().isEmpty()) {
      return;
    }
    try {
      adjust(cluster.workers(), master.get());
    } catch (IOException | RuntimeException e) {
      // An uncaught exception would cancel all later ticks.
      LOG.atWarn().addKeyValue("why", e.toString()).log("the extra workers stay as they are");
    }
  }

  private void adjust(LocalWorkers workers, String master) throws IOException {
    List<SearchView> searches = query.get(master, Route.SEARCHES, SearchList.class).searches();
    List<String> extra = workers.extra();
    List<WorkerView> views =
        extra.isEmpty() ? List.of() : query.get(master, Route.WORKERS, WorkerList.class).workers();
    int all = workers.countRegular() + extra.size();
    for (int left = plan.toStart(searches, all, extra.size(), ComputerMemory.now());
        left > 0;
        left--) {
      workers.addExtra();
    }
    for (String name : plan.toStop(searches, views, extra)) {
      workers.removeExtra(name);
    }
  }
}
