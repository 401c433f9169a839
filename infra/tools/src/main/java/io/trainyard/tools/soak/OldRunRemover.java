package io.trainyard.tools.soak;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Deletes the soak's older ended runs, so that their results do not hide other growth of the disk.
 * An audit verifies their models first, and their states and metrics are kept for the final checks.
 * Deletes nothing more after a violation, so that the data can be inspected. Thread-safe.
 */
final class OldRunRemover {
  private final Cluster cluster;
  private final SoakRequestLog requestLog;
  private final Duration minAge;
  private final LongSupplier nanos;

  /** When the end of each run was first seen, oldest first. */
  private final Map<String, Long> endedAt = new LinkedHashMap<>();

  private final Map<String, CheckedRun> checked = new LinkedHashMap<>();
  private final List<String> toDelete = new ArrayList<>();
  private boolean stopped;

  /** The requests to the soak's cluster. Blocking; failures are TrainyardExceptions. */
  interface Cluster {
    boolean isHealthy();

    RunView find(String runId);

    MetricHistory metrics(String runId);

    AuditReport audit();

    void remove(String runId);
  }

  /** What the final checks need of a run that may not exist any more. */
  record CheckedRun(RunView view, MetricHistory history) {}

  /**
   * @param minAge how long an ended run stays at least; it stays about twice as long at most, so
   *     that one audit serves several runs
   */
  OldRunRemover(Cluster cluster, SoakRequestLog requestLog, Duration minAge, LongSupplier nanos) {
    this.cluster = cluster;
    this.requestLog = requestLog;
    this.minAge = minAge;
    this.nanos = nanos;
  }

  /** Deletes the runs that are due. The next call repeats what an outage has prevented. */
  synchronized void removeDue() {
    if (stopped || !requestLog.unexpected().isEmpty() || !cluster.isHealthy()) {
      return;
    }
    try {
      noteEnds();
      if (!endedBefore(minAge.multipliedBy(2)).isEmpty() && passesAudit()) {
        endedBefore(minAge).forEach(this::keepForFinalChecks);
      }
      List.copyOf(toDelete).forEach(this::delete);
    } catch (TrainyardException e) {
      requestLog.requestRefused("check and delete", e);
    }
  }

  private void noteEnds() {
    for (String id : requestLog.accepted()) {
      if (!checked.containsKey(id)
          && !endedAt.containsKey(id)
          && cluster.find(id).state().isTerminal()) {
        endedAt.put(id, nanos.getAsLong());
      }
    }
  }

  private List<String> endedBefore(Duration age) {
    long now = nanos.getAsLong();
    return endedAt.entrySet().stream()
        .filter(end -> now - end.getValue() >= age.toNanos())
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean passesAudit() {
    AuditReport report = cluster.audit();
    SoakFinalChecks.violationsOf(report).forEach(requestLog::addUnexpected);
    return report.ok();
  }

  private void keepForFinalChecks(String id) {
    checked.put(id, new CheckedRun(cluster.find(id), cluster.metrics(id)));
    endedAt.remove(id);
    toDelete.add(id);
  }

  private void delete(String id) {
    requestLog.deleting(id);
    cluster.remove(id);
    toDelete.remove(id);
    requestLog.requestAccepted("delete");
  }

  /** Waits for the current call and ends the deleting; returns the runs that may be deleted. */
  synchronized Map<String, CheckedRun> stop() {
    stopped = true;
    return Map.copyOf(checked);
  }

  /** Sends the requests to the master of the soak's cluster. */
  record MasterRequests(TrainyardClient master, RecoveryTimer recoveryTimer) implements Cluster {

    @Override
    public boolean isHealthy() {
      return recoveryTimer.isUp();
    }

    @Override
    public RunView find(String runId) {
      return master.runs().find(runId);
    }

    @Override
    public MetricHistory metrics(String runId) {
      return master.runs().metrics(runId);
    }

    @Override
    public AuditReport audit() {
      return master.cluster().audit(SoakFinalChecks.WAITING_MINUTES);
    }

    @Override
    public void remove(String runId) {
      master.runs().remove(runId);
    }
  }
}
