package io.trainyard.node.worker.training;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.train.AppliedSteering;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which points of the loss curve carry the findings: those at which they change, and those
 * with a sample, because a metric can get lost. Only the training thread uses it.
 */
final class LiveFindings {
  /** This limits how often findings that come and go are sent. */
  private static final int CHECKS_PER_RUN = 50;

  private final Diagnosis diagnosis;
  private @Nullable List<Advice> sent;
  private long nextCheck;

  /** A finding without its figures, which change at every point. */
  private record Advice(String code, Remedy remedy) {}

  LiveFindings(Diagnosis diagnosis) {
    this.diagnosis = diagnosis;
  }

  void steeringApplied(AppliedSteering steering) {
    diagnosis.steeringApplied(steering);
    nextCheck = 0;
  }

  void epochDone(EpochReport report) {
    diagnosis.epochDone(report);
  }

  /** Returns the findings for this point, or null if the earlier ones still hold. */
  @Nullable List<Finding> at(IterationReport point) {
    diagnosis.iterationReported(point);
    if (point.network() == null && point.iteration() < nextCheck) {
      return null;
    }
    List<Finding> findings = diagnosis.whileTraining().orElse(null);
    if (findings == null) {
      return null;
    }
    nextCheck = point.iteration() + point.totalIterations() / CHECKS_PER_RUN;
    List<Advice> advice = findings.stream().map(it -> new Advice(it.code(), it.remedy())).toList();
    boolean due = point.network() != null || !advice.equals(sent);
    sent = advice;
    return due ? findings : null;
  }
}
