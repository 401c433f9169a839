package io.trainyard.node.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.testing.SampleRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class HistorySinkTest {
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  private final Set<String> removed = new HashSet<>();
  private final Rows rows = new Rows();
  private final HistorySink sink = rows.sink();

  private static TelemetryDecoder.TelemetryBatch batch(String... runs) {
    List<Metric> points = new ArrayList<>();
    List<LogLine> lines = new ArrayList<>();
    for (String run : runs) {
      points.add(SampleRecords.iteration(run, 1, 1, "worker-1", 1, 1, 1, 10, 0.5, 100, AT));
      lines.add(new LogLine("worker-1", run, 1, 1, "INFO", "test", "line", AT));
    }
    return new TelemetryDecoder.TelemetryBatch(points, lines);
  }

  @Test
  void writesNothingOfARemovedRun() throws Exception {
    removed.add("gone");

    sink.write(batch("gone", "kept"), removed::contains);

    assertThat(rows.kept).containsExactlyInAnyOrder("point of kept", "line of kept");
  }

  @Test
  void deletesARunThatIsRemovedDuringTheWrite() throws Exception {
    rows.meanwhile = () -> removed.add("gone");

    sink.write(batch("gone", "kept"), removed::contains);

    assertThat(rows.kept).containsExactlyInAnyOrder("point of kept", "line of kept");
  }

  @Test
  void deletesWhatAFailedWriteStoredOfARemovedRun() throws Exception {
    rows.outage = true;
    assertThatThrownBy(() -> sink.write(batch("gone"), removed::contains))
        .isInstanceOf(ExecutionException.class);
    assertThat(rows.kept).containsExactly("point of gone");
    removed.add("gone");
    rows.outage = false;

    sink.write(batch("gone"), removed::contains);

    assertThat(rows.kept).isEmpty();
  }

  /** A history in memory. During an outage log lines fail, but metrics are stored. */
  private static final class Rows {
    private final List<String> kept = new ArrayList<>();
    private Runnable meanwhile = () -> {};
    private boolean outage;

    CompletableFuture<Void> appendMetrics(List<Metric> metrics) {
      metrics.forEach(point -> kept.add("point of " + point.runId()));
      return CompletableFuture.completedFuture(null);
    }

    CompletableFuture<Void> appendLogs(List<LogLine> lines) {
      meanwhile.run();
      if (outage) {
        return CompletableFuture.failedFuture(new IllegalStateException("test"));
      }
      lines.forEach(line -> kept.add("line of " + line.runId()));
      return CompletableFuture.completedFuture(null);
    }

    HistorySink sink() {
      return new HistorySink(this::appendMetrics, this::appendLogs, stored -> {}, this::deleteRun);
    }

    void deleteRun(String runId) {
      kept.removeIf(row -> row.endsWith(" of " + runId));
    }
  }
}
