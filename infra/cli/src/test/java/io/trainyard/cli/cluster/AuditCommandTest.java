package io.trainyard.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.AuditReport.Violation;
import io.trainyard.contract.cluster.AuditReport.WaitingRun;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.RunState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuditCommandTest {
  private static final String PATH = "/api/v1/cluster/audit";
  private static final AuditReport BROKEN =
      new AuditReport(
          "violations",
          4711,
          128,
          9,
          112,
          2,
          1,
          List.of(new WaitingRun("r-2", RunState.QUEUED, 14, "waits for a free worker")),
          List.of(new Violation("I4", "r-1", "Its model cannot be used.")),
          3.25);
  private static final AuditReport SOUND =
      new AuditReport("ok", 10, 1, 0, 1, 0, 0, List.of(), List.of(), 0.1);

  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void printsTwoLinesForAConsistentCluster() {
    cluster.on(PATH, SOUND);

    assertThat(cluster.run("audit")).isZero();
    assertThat(cluster.lines())
        .containsExactly(
            "The audit found no violations.",
            "Replayed the journal in 0.1 s (events: 10, runs: 1). Verified checkpoints: 0, models:"
                + " 1.");
  }

  @Test
  void listsViolationsAndWaitingRunsAndExitsWithOne() {
    cluster.on(PATH, BROKEN);

    assertThat(cluster.run("audit")).isEqualTo(1);
    assertThat(cluster.lines())
        .containsExactly(
            "The audit found violations: 1.",
            "Replayed the journal in 3.3 s (events: 4711, runs: 128). Verified checkpoints: 9,"
                + " models: 112.",
            "Blobs and datasets that lack a copy: 2. The cluster makes the copies soon.",
            "Blobs that nothing names: 1. See `trainyard prune`.",
            "INVARIANT  RUN  VIOLATION",
            "I4         r-1  Its model cannot be used.",
            "WAITING RUN  STATE   MINUTES  REASON",
            "r-2          QUEUED       14  waits for a free worker");
  }

  @Test
  void printsTheReportOfTheMasterAsJson() {
    cluster.on(PATH, BROKEN);

    assertThat(cluster.run("audit", "--json")).isEqualTo(1);
    assertThat(cluster.lines()).containsExactly(Json.text(BROKEN));
  }

  @Test
  void printsWhyTheMasterRefusesASecondAudit() {
    cluster.refusing(PATH, ErrorCode.BUSY, "Another audit is running.");

    assertThat(cluster.run("audit")).isEqualTo(1);
    assertThat(cluster.err()).contains("Another audit is running.");
  }
}
