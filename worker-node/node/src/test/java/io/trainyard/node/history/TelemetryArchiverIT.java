package io.trainyard.node.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

@WithBothStores
@SuppressWarnings("NullAway.Init")
class TelemetryArchiverIT {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  @Parameter TestStores stores;

  @Test
  void storesEachRecordOnceDespiteARestartAndAnOutage() throws Exception {
    InMemoryHistory inMemoryHistory = new InMemoryHistory();
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    SimpleMeterRegistry afterRestart = new SimpleMeterRegistry();
    RecordLog log = stores.emptyLog();
    try (TelemetrySender telemetry = new TelemetrySender(log, meters)) {
      try (TelemetryArchiver first = projector(log, inMemoryHistory, meters)) {
        first.start();
        sendTelemetry(telemetry, 1, 1_000);
        await().atMost(SOON).until(() -> inMemoryHistory.size() == 2_000);
        // Otherwise the next one would write the last records again.
        await().atMost(SOON).until(() -> committed(log) == 5_000);
      }
      sendTelemetry(telemetry, 1_001, 2_000);
      inMemoryHistory.outage = true;
      try (TelemetryArchiver second = projector(log, inMemoryHistory, afterRestart)) {
        second.start();
        await().atMost(SOON).until(() -> inMemoryHistory.refused > 0);
        await()
            .atMost(SOON)
            .untilAsserted(() ->
                assertThat(afterRestart.get(MetricNames.HISTORY_LAG).gauge().value()).isPositive());
        CompletableFuture<Void> holdsAll = second.whenStored(List.of("run"));
        assertThat(holdsAll).isNotDone();
        assertThat(second.storedBefore(Topics.METRICS, "run").orElse(0)).isLessThan(1_001);
        inMemoryHistory.outage = false;
        holdsAll.get(SOON.toSeconds(), TimeUnit.SECONDS);
        assertThat(inMemoryHistory.size()).isEqualTo(4_000);
        assertThat(second.storedBefore(Topics.METRICS, "run")).hasValue(2_000);
      }
    }

    assertThat(inMemoryHistory.metrics)
        .containsExactlyElementsOf(LongStream.rangeClosed(1, 2_000).boxed().toList());
    assertThat(inMemoryHistory.forgotten).containsExactly("gone");
    assertThat(inMemoryHistory.lines)
        .containsExactlyElementsOf(LongStream.rangeClosed(1, 2_000).boxed().toList());
  }

  @Test
  void requestsThatWakeItAtAnyMomentLoseNoRecord() throws Exception {
    InMemoryHistory history = new InMemoryHistory();
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    RecordLog log = stores.emptyLog();
    try (TelemetrySender telemetry = new TelemetrySender(log, meters);
        TelemetryArchiver archiver = projector(log, history, meters)) {
      archiver.start();
      for (int sent = 1; sent <= 20; sent++) {
        CompletableFuture<Void> earlier = archiver.whenAllStored();
        sendTelemetry(telemetry, sent, sent);

        CompletableFuture.allOf(earlier, archiver.whenStored(List.of("run")))
            .get(SOON.toSeconds(), TimeUnit.SECONDS);

        assertThat(history.size()).isEqualTo(2 * sent);
      }
    }
  }

  private static long committed(RecordLog log) {
    return log.bookmarks(RecordLog.HISTORY_GROUP).join().values().stream().reduce(0L, Long::sum);
  }

  private static TelemetryArchiver projector(
      RecordLog log, InMemoryHistory history, SimpleMeterRegistry meters) {
    // Attempt 0 stands for an attempt whose lines do not count.
    return new TelemetryArchiver(
        log, history.sink(), runId -> Counting.EVERYTHING.started(1, 0, 0), "gone"::equals, meters);
  }

  private static void sendTelemetry(TelemetrySender telemetry, long from, long to)
      throws InterruptedException {
    for (long i = from; i <= to; i++) {
      telemetry.sendMetric(
          SampleRecords.iteration("run", 1, i, "worker-1", 1, 1, i, 10, 0.5, 100, AT));
      telemetry.sendLogLine(new LogLine("worker-1", "run", 1, i, "INFO", "test", "line", AT));
      telemetry.sendLogLine(
          new LogLine("worker-1", "run", 0, i, "INFO", "test", "not counted", AT));
      telemetry.sendLogLine(
          new LogLine("worker-1", null, null, i, "INFO", "test", "of the node", AT));
      telemetry.sendLogLine(new LogLine("worker-1", "gone", 1, i, "INFO", "test", "removed", AT));
    }
    assertThat(telemetry.flush(SOON)).isTrue();
  }

  /** A history in memory that keeps duplicates and can be unavailable. */
  private static final class InMemoryHistory {
    private final List<Long> metrics = new ArrayList<>();
    private final List<Long> lines = new ArrayList<>();
    private final Set<String> forgotten = new HashSet<>();
    private volatile boolean outage;
    private volatile int refused;

    synchronized CompletableFuture<Void> appendMetrics(List<Metric> points) {
      if (outage) {
        refused = refused + 1;
        return CompletableFuture.failedFuture(
            new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "test"));
      }
      points.forEach(point -> metrics.add(point.sequence()));
      return CompletableFuture.completedFuture(null);
    }

    synchronized CompletableFuture<Void> appendLogs(List<LogLine> more) {
      if (outage) {
        return CompletableFuture.failedFuture(
            new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "test"));
      }
      more.forEach(line -> lines.add(line.sequence()));
      return CompletableFuture.completedFuture(null);
    }

    HistorySink sink() {
      return new HistorySink(this::appendMetrics, this::appendLogs, stored -> {}, this::deleteRun);
    }

    synchronized void deleteRun(String runId) {
      forgotten.add(runId);
    }

    synchronized int size() {
      return metrics.size() + lines.size();
    }
  }
}
