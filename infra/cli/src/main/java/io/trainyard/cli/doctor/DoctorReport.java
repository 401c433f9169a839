package io.trainyard.cli.doctor;

import io.trainyard.localcluster.doctor.CheckStatus;
import io.trainyard.localcluster.doctor.DoctorFinding;
import java.util.Comparator;
import java.util.List;

/**
 * The output of {@code doctor --json}.
 *
 * @param status the worst status of all checks
 * @param program name and version
 */
record DoctorReport(CheckStatus status, String program, List<DoctorFinding> checks) {
  static DoctorReport of(String program, List<DoctorFinding> findings) {
    CheckStatus worst =
        findings.stream()
            .map(DoctorFinding::status)
            .max(Comparator.naturalOrder())
            .orElse(CheckStatus.OK);
    return new DoctorReport(worst, program, List.copyOf(findings));
  }

  long count(CheckStatus status) {
    return checks.stream().filter(finding -> finding.status() == status).count();
  }
}
