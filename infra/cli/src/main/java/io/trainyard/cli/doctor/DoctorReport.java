package io.trainyard.cli.doctor;

import io.trainyard.localcluster.doctor.DoctorFinding;
import io.trainyard.localcluster.doctor.Verdict;
import java.util.Comparator;
import java.util.List;

/**
 * The output of {@code doctor --json}.
 *
 * @param verdict the worst verdict of all checks
 * @param program name and version
 */
record DoctorReport(Verdict verdict, String program, List<DoctorFinding> checks) {
  static DoctorReport of(String program, List<DoctorFinding> findings) {
    Verdict worst =
        findings.stream()
            .map(DoctorFinding::verdict)
            .max(Comparator.naturalOrder())
            .orElse(Verdict.OK);
    return new DoctorReport(worst, program, List.copyOf(findings));
  }

  long count(Verdict verdict) {
    return checks.stream().filter(finding -> finding.verdict() == verdict).count();
  }
}
