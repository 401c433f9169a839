package io.trainyard.tools.soak;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;

/** Sends the requests of {@link OldRunRemover} to the master of the soak's cluster. */
record MasterRequests(TrainyardClient master, RecoveryTimer recoveryTimer)
    implements OldRunRemover.Cluster {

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
