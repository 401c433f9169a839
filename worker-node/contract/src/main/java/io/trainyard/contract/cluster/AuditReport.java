package io.trainyard.contract.cluster;

import io.trainyard.contract.run.RunState;
import java.util.List;

/**
 * The result of an audit of the cluster, which replays the journal from its beginning and looks for
 * all stored data that the journal names.
 *
 * @param status {@code ok}, or {@code violations} if an invariant does not hold
 * @param events number of journal records replayed
 * @param runs number of runs that are not removed
 * @param checkpointsVerified current checkpoints whose bytes in Cassandra match their hash
 * @param modelsVerified models whose bytes in Cassandra match their hash
 * @param underReplicated blobs and datasets that were written while a Cassandra node was down and
 *     still lack a copy
 * @param unnamed blobs older than a day that nothing refers to
 * @param waiting runs that have been QUEUED or STARTING for longer than the requested time; this is
 *     no violation
 * @param violations the first 100
 */
public record AuditReport(
    String status,
    long events,
    int runs,
    int checkpointsVerified,
    int modelsVerified,
    int underReplicated,
    int unnamed,
    List<WaitingRun> waiting,
    List<Violation> violations,
    double seconds) {
  public static final String OK = "ok";
  public static final String VIOLATIONS = "violations";

  public AuditReport {
    waiting = List.copyOf(waiting);
    violations = List.copyOf(violations);
  }

  public boolean ok() {
    return violations.isEmpty();
  }

  /**
   * An invariant that does not hold.
   *
   * @param invariant I1: a run has one terminal state and never leaves it; I4: all data that the
   *     journal names is stored and intact; I7: every run that does not progress has a reason;
   *     FOLD: the master's run registry equals the replayed journal
   * @param runId empty if the violation does not concern a single run
   * @param what a sentence that describes the violation
   */
  public record Violation(String invariant, String runId, String what) {}

  /** A run that has waited for longer than the requested time. */
  public record WaitingRun(String runId, RunState state, long minutes, String reason) {}
}
