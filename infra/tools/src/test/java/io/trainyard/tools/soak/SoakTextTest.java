package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.ExampleRuns;
import io.trainyard.cli.text.Style;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.tools.soak.SoakReport.DiskUse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SoakTextTest {
  private static final AuditReport AUDIT =
      new AuditReport("ok", 90, 3, 1, 1, 0, 0, List.of(), List.of(), 0.5);

  private static SoakReport report(
      ClusterStreamListener.StreamCounts heard, List<String> violations) {
    return new SoakReport(
        violations.isEmpty() ? "ok" : "violations",
        7,
        30,
        "mnist",
        List.of(
            new FaultRecord(30.2, PlannedFault.Kind.KILL, "worker-1", 0, 4.25, "r-1", 9.04),
            new FaultRecord(90, PlannedFault.Kind.FREEZE, "kafka-2", 17, null, null, null)),
        3,
        Map.of("OUTCOME_UNKNOWN", 2),
        Map.of("pause", 4, "cancel refused", 1),
        RunOutcomeCounts.of(
            List.of(
                ExampleRuns.succeeded("r-1"),
                ExampleRuns.failed("r-2"),
                ExampleRuns.storied("r-3"))),
        heard,
        new ReceivedMetricPoints.MissedPoints(5, 2),
        AUDIT,
        List.of(
            new ResourceUse(
                "worker-1",
                61.5,
                700_000_000,
                710_000_000,
                -4_000_000,
                210,
                212,
                new EarlyAndLate(300_000_000, 310_000_000),
                new EarlyAndLate(280_000_000, 280_000_000),
                new EarlyAndLate(120_000_000, 120_000_000))),
        List.of(new DiskUse(1, 90_000_000, 2), new DiskUse(30, 340_000_000, 87)),
        List.of(
            new StoredSize(
                "cassandra commitlog", 67_100_000, 134_200_000, 33_600_000, 268_400_000)),
        List.of(new StoredSize("trainyard.logs", 240_000, 1_260_000, -20_000, 1_300_000)),
        violations,
        violations.isEmpty() ? null : "/tmp/soak");
  }

  @Test
  void showsFaultsRequestsAndOutcomes() {
    SoakReport report = report(new ClusterStreamListener.StreamCounts(4000, 3, 1, 0, 0), List.of());

    assertThat(new SoakText(report).lines(Style.PLAIN))
        .containsExactly(
            "Soak of 30 minutes on mnist, seed 7.",
            "AT S  FAULT   SERVICE   FROZEN S  HEALTHY AFTER S  RUN  CONTINUED AFTER S",
            "30.2  KILL    worker-1                        4.3  r-1                9.0",
            "90.0  FREEZE  kafka-2         17            never",
            "Submissions: 3 accepted; refused: 2 OUTCOME_UNKNOWN",
            "Requests for runs: 1 cancel refused, 4 pause",
            "Runs: 1 CANCELLED, 1 FAILED, 1 SUCCEEDED",
            "Failures: 1 DIVERGED",
            "Attempts: 1 CANCELLED, 1 LOST",
            "Losses: 1 LOST: was killed",
            "Live stream: 4000 events, reconnections: 3, gaps: 1, resets: 0, duplicates: 0, missing"
                + " metrics: 5 (explained by gaps and resets: 3)",
            "SERVICE   MINUTES  MB EARLY  MB LATE  MB LATE CHANGE  FILES EARLY  FILES LATE",
            "worker-1       62       700      710              -4          210         212",
            "MB EARLY, LATE  JAVA HEAP  OTHER ANONYMOUS  MAPPED FILES",
            "worker-1         300, 310         280, 280      120, 120",
            "TOPIC           MB EARLY  MB LATE  MB LATE CHANGE  MB MAX",
            "trainyard.logs       0.2      1.3             0.0     1.3",
            "DISK                 MB EARLY  MB LATE  MB LATE CHANGE  MB MAX",
            "cassandra commitlog      67.1    134.2            33.6   268.4",
            "Data after 1 minute and 2 runs: 90 MB",
            "Data after 30 minutes and 87 runs: 340 MB",
            "Audit: The audit found no violations.",
            "Audit: Replayed the journal in 0.5 s (events: 90, runs: 3). Verified checkpoints: 1,"
                + " models: 1.",
            "All invariants hold.");
  }

  @Test
  void endsWithViolationsAndTheFolderWithTheLogs() {
    SoakReport report =
        report(
            new ClusterStreamListener.StreamCounts(4000, 3, 0, 0, 0),
            List.of("I2: run r-4 is not known."));

    assertThat(report.ok()).isFalse();
    assertThat(new SoakText(report).lines(Style.PLAIN))
        .endsWith("VIOLATED: I2: run r-4 is not known.", "The data and logs are in /tmp/soak.")
        .doesNotContain("All invariants hold.");
  }
}
