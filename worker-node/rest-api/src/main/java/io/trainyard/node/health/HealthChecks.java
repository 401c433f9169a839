package io.trainyard.node.health;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.store.HealthCheck;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Creates the health checks of a node, except those of its stores. */
public final class HealthChecks {
  private HealthChecks() {}

  public static HealthCheck master(HealthCheck.Ping ping) {
    return HealthCheck.ofPing("master", ReasonCode.MASTER_DOWN, ping);
  }

  /**
   * Returns whether this version can read every journal record.
   *
   * @param needsUpgrade whether the node has read a record of a newer version
   */
  public static HealthCheck journal(BooleanSupplier needsUpgrade) {
    String name = "journal";
    String impact =
        "This node no longer claims or dispatches runs, because its view of them may differ from"
            + " that of other nodes; install the version of the newest node.";
    String why = "UPGRADE NEEDED: the journal has a record that this version cannot read. ";
    return new HealthCheck(
        name,
        true,
        impact,
        () ->
            needsUpgrade.getAsBoolean()
                ? new Health.Dependency(
                    name,
                    Health.State.DOWN,
                    null,
                    why + impact,
                    List.of(CodedReason.of(ReasonCode.UPGRADE_NEEDED)))
                : Health.Dependency.of(name, Health.State.UP, null, null));
  }

  /**
   * Returns whether there are workers, as the master sees them, and each can get tasks.
   *
   * @param liveWorkers number of workers that send heartbeats
   * @param taskPartitions number of partitions of the tasks topic; each worker needs one
   * @param startsInTime whether a worker is started when there is work, and none is overdue
   */
  public static HealthCheck workers(
      IntSupplier liveWorkers, IntSupplier taskPartitions, BooleanSupplier startsInTime) {
    String name = "workers";
    String impact = CodedReason.of(ReasonCode.WORKERS_DOWN).sentence();
    return new HealthCheck(
        name,
        false,
        impact,
        () -> {
          int workers = liveWorkers.getAsInt();
          int served = taskPartitions.getAsInt();
          if (workers == 0 && startsInTime.getAsBoolean()) {
            return Health.Dependency.of(
                name, Health.State.UP, null, "A worker starts when there is work.");
          } else if (workers == 0) {
            String why = "No worker sends heartbeats. " + impact;
            return degraded(name, why, List.of(CodedReason.of(ReasonCode.WORKERS_DOWN)));
          } else if (workers > served) {
            CodedReason why = CodedReason.of(ReasonCode.WORKERS_WITHOUT_TASKS, served, workers);
            return degraded(name, why.sentence(), List.of(why));
          }
          return Health.Dependency.of(name, Health.State.UP, null, null);
        });
  }

  private static Health.Dependency degraded(String name, String why, List<CodedReason> reasons) {
    return new Health.Dependency(name, Health.State.DEGRADED, null, why, reasons);
  }
}
