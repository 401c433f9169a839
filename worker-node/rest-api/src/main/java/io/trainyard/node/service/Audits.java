package io.trainyard.node.service;

import io.trainyard.contract.cluster.AuditReport;
import java.time.Duration;

/** Checks the cluster's invariants. Blocks, for minutes at worst. */
public interface Audits {
  /**
   * Runs an audit. Only one runs at a time; another call fails as BUSY.
   *
   * @param waiting lists runs that have been QUEUED or STARTING for longer than this
   */
  AuditReport audit(Duration waiting);
}
