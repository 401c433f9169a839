package io.trainyard.node.audit;

import io.trainyard.contract.cluster.AuditReport.Violation;
import java.util.ArrayList;
import java.util.List;

/** The violations that an audit has found, up to a limit. For one thread. */
final class AuditFindings {
  static final int MAX_FINDINGS = 100;

  private final List<Violation> violations = new ArrayList<>();

  void add(Invariant invariant, String runId, String what) {
    if (violations.size() < MAX_FINDINGS) {
      violations.add(new Violation(invariant.name(), runId, what));
    }
  }

  List<Violation> violations() {
    return List.copyOf(violations);
  }

  enum Invariant {
    /** A run has one final state and never leaves it. */
    I1,
    /** Every blob that a run refers to is stored and intact. */
    I4,
    /** Every run that is not finished has a reason for its state. */
    I7,
    /** The master's registry is the one that follows from its journal. */
    FOLD
  }
}
