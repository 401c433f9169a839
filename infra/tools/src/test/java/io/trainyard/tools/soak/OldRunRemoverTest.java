package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OldRunRemoverTest {
  private final SoakRequestLog requestLog = new SoakRequestLog();
  private final FakeCluster cluster = new FakeCluster();
  private long nanos;
  private final OldRunRemover remover =
      new OldRunRemover(cluster, requestLog, Duration.ofMinutes(5), () -> nanos);

  private void add(RunView run) {
    requestLog.accepted(run.runId());
    cluster.runs.put(run.runId(), run);
  }

  private void removeDueAt(int... minutes) {
    for (int minute : minutes) {
      nanos = Duration.ofMinutes(minute).toNanos();
      remover.removeDue();
    }
  }

  @Test
  void deletesOldEndedRunsAfterOneAuditAndKeepsWhatTheFinalChecksNeed() {
    add(ExampleRuns.succeeded("old"));
    add(ExampleRuns.queued("waiting", null));
    removeDueAt(0);
    add(ExampleRuns.failed("middle"));
    removeDueAt(5);
    add(ExampleRuns.succeeded("young"));
    removeDueAt(9);
    assertThat(cluster.calls).isEmpty();

    removeDueAt(10, 11);

    assertThat(cluster.calls).containsExactly("audit", "remove old", "remove middle");
    assertThat(remover.stop())
        .containsOnlyKeys("old", "middle")
        .containsEntry(
            "old",
            new OldRunRemover.CheckedRun(
                ExampleRuns.succeeded("old"), new MetricHistory("old", 0, List.of(), null)));
    assertThat(requestLog.unexpected()).isEmpty();
  }

  @Test
  void reportsAViolationOfItsAuditAndDeletesNothingAfterIt() {
    add(ExampleRuns.succeeded("a"));
    cluster.violations.add(new AuditReport.Violation("I4", "a", "Its model is gone."));
    removeDueAt(0, 10);

    cluster.violations.clear();
    removeDueAt(20);

    assertThat(cluster.calls).containsExactly("audit");
    assertThat(requestLog.unexpected()).containsExactly("Audit, I4 a: Its model is gone.");
  }

  @Test
  void reportsAnAcceptedRunThatDisappears() {
    add(ExampleRuns.succeeded("a"));
    removeDueAt(0);
    cluster.runs.clear();

    removeDueAt(10);

    assertThat(requestLog.unexpected()).singleElement().asString().contains("RUN_NOT_FOUND");
    assertThat(remover.stop()).isEmpty();
  }

  @Test
  void repeatsADeletionWithAnUnknownOutcome() {
    add(ExampleRuns.succeeded("a"));
    cluster.losesAnswers = true;
    removeDueAt(0, 10);

    cluster.losesAnswers = false;
    removeDueAt(11, 12);

    assertThat(cluster.calls).containsExactly("audit", "remove a", "remove a");
    assertThat(remover.stop()).containsOnlyKeys("a");
    assertThat(requestLog.unexpected()).isEmpty();
  }

  @Test
  void deletesNothingDuringAFaultOrAfterItsStop() {
    add(ExampleRuns.succeeded("a"));
    removeDueAt(0);
    cluster.healthy = false;
    removeDueAt(10);

    cluster.healthy = true;
    assertThat(remover.stop()).isEmpty();
    removeDueAt(20);

    assertThat(cluster.calls).isEmpty();
  }

  private static final class FakeCluster implements OldRunRemover.Cluster {
    final Map<String, RunView> runs = new HashMap<>();
    final List<AuditReport.Violation> violations = new ArrayList<>();
    final List<String> calls = new ArrayList<>();
    boolean healthy = true;
    boolean losesAnswers;

    @Override
    public boolean isHealthy() {
      return healthy;
    }

    @Override
    public RunView find(String runId) {
      RunView run = runs.get(runId);
      if (run == null) {
        throw new TrainyardException(ErrorCode.RUN_NOT_FOUND, "There is no run " + runId + ".");
      }
      return run;
    }

    @Override
    public MetricHistory metrics(String runId) {
      return new MetricHistory(find(runId).runId(), 0, List.of(), null);
    }

    @Override
    public AuditReport audit() {
      calls.add("audit");
      return new AuditReport("ok", 0, 0, 0, 0, 0, 0, List.of(), violations, 0);
    }

    @Override
    public void remove(String runId) {
      calls.add("remove " + runId);
      runs.remove(runId);
      if (losesAnswers) {
        throw new TrainyardException(ErrorCode.OUTCOME_UNKNOWN, "Kafka did not answer.");
      }
    }
  }
}
