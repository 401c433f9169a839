package io.trainyard.localcluster.awake;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.localcluster.running.MasterQuery;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the master which computers train, and prevents sleep as {@link AwakePolicy} says. Its thread
 * ends with the supervisor's process.
 */
public final class StayAwake {
  private static final Logger LOG = LoggerFactory.getLogger(StayAwake.class);
  private static final int INTERVAL_SECONDS = 10;

  private final LocalCluster cluster;
  private final MasterQuery query;
  private final AwakePolicy policy;
  private final SleepInhibitor inhibitor = SleepInhibitor.of(System.getProperty("os.name"));
  private boolean warned;

  private StayAwake(LocalCluster cluster, MasterQuery query, AwakePolicy policy) {
    this.cluster = cluster;
    this.query = query;
    this.policy = policy;
  }

  public static void startFor(LocalCluster cluster) throws IOException {
    LocalClusterConfig config = cluster.workers().config();
    Optional<String> joinedAs =
        config.topology().isJoined()
            ? Optional.of(
                JoinedCluster.read(config.folder().joinedClusterFile()).membership().computer())
            : Optional.empty();
    StayAwake awake =
        new StayAwake(
            cluster,
            new MasterQuery(config.home().token().bearer()),
            new AwakePolicy(joinedAs, Clock.systemUTC()));
    var _ =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("stay-awake"))
            .scheduleWithFixedDelay(
                awake::tick, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  private void tick() {
    // Without a worker, the embedded mode trains nothing, so its master is not asked.
    if (!cluster.endpoints().isEmbedded() || !cluster.workers().isEmpty()) {
      MasterQuery.masterToAsk(cluster.supervisor().snapshot().services())
          .ifPresentOrElse(this::ask, policy::observeOutage);
    }
    if (!inhibitor.set(policy.mustStayAwake()) && !warned) {
      warned = true;
      LOG.warn(
          "this computer may go to sleep while it trains: the system's means against that"
              + " (systemd-inhibit, caffeinate or SetThreadExecutionState) is missing or refuses");
    }
  }

  private void ask(String master) {
    try {
      policy.observe(query.get(master, Route.COMPUTERS, ComputerList.class).computers());
    } catch (IOException | RuntimeException e) {
      // An uncaught exception would cancel all later ticks.
      LOG.atDebug().setCause(e).log("the master does not say which computers train");
      policy.observeOutage();
    }
  }
}
