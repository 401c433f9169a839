package io.trainyard.node.audit;

import io.trainyard.contract.cluster.AuditReport.WaitingRun;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.audit.AuditFindings.Invariant;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Checks that every run that is neither paused nor finished has a reason for its state. */
record RunReasonCheck(
    RunRegistry registry, BiFunction<Run, RunRegistry, String> reasons, Instant now) {

  /** Returns the runs that have been QUEUED or STARTING for too long, oldest first. */
  List<WaitingRun> check(AuditFindings findings, Duration longest) {
    List<WaitingRun> waiting = new ArrayList<>();
    for (String id : registry.submissionOrder().values()) {
      registry
          .find(id)
          .filter(run -> !run.hasEnded() && run.state() != RunState.PAUSED)
          .ifPresent(run -> checkRun(run, findings, longest, waiting));
    }
    return waiting;
  }

  private void checkRun(
      Run run, AuditFindings findings, Duration longest, List<WaitingRun> waiting) {
    String reason = reasons.apply(run, registry);
    if (reason.isBlank()) {
      findings.add(Invariant.I7, run.id(), "It is " + run.state() + " without a reason.");
    }
    Duration time = Duration.between(run.since(), now);
    boolean waits = run.state() == RunState.QUEUED || run.state() == RunState.STARTING;
    if (waits && time.compareTo(longest) > 0 && waiting.size() < AuditFindings.MAX_FINDINGS) {
      waiting.add(new WaitingRun(run.id(), run.state(), time.toMinutes(), reason));
    }
  }
}
