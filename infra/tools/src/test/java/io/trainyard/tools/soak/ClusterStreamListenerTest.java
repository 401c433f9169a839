package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterStreamListenerTest {
  private static final Instant NOW = Instant.parse("2026-11-23T21:00:00Z");

  private final ClusterStreamListener streamListener =
      new ClusterStreamListener(Clock.fixed(NOW, ZoneOffset.UTC));

  private static Metric point(int attempt, long sequence) {
    return new Metric.Epoch(
        "r", attempt, sequence, "worker-1", 1, 1, 430, 0.1, null, null, 1, 100, NOW, null);
  }

  private static StreamEvent line(long sequence, Instant at) {
    return new StreamEvent.Log(
        new LogLine("worker-1", null, null, sequence, "INFO", "x", "started", at));
  }

  @Test
  void countsEventsAndReconnectionsSeparately() {
    streamListener.on(new StreamEvent.Connected());
    streamListener.on(new StreamEvent.Point(point(1, 1)));
    streamListener.on(new StreamEvent.Disconnected("the server ended it", Duration.ZERO));
    streamListener.on(new StreamEvent.Connected());
    streamListener.on(new StreamEvent.Gap("{}"));

    assertThat(streamListener.connected()).isDone();
    assertThat(streamListener.counts())
        .isEqualTo(new ClusterStreamListener.StreamCounts(2, 1, 1, 0, 0));
  }

  @Test
  void metricsOfDifferentAttemptsAreNoDuplicates() {
    streamListener.on(new StreamEvent.Point(point(1, 1)));
    streamListener.on(new StreamEvent.Point(point(2, 1)));
    assertThat(streamListener.counts().doubled()).isZero();

    streamListener.on(new StreamEvent.Point(point(1, 1)));
    assertThat(streamListener.counts().doubled()).isEqualTo(1);
  }

  @Test
  void logLinesOfARestartedNodeAreNoDuplicates() {
    streamListener.on(line(1, NOW));
    streamListener.on(line(1, NOW.plusSeconds(60)));
    assertThat(streamListener.counts().doubled()).isZero();

    streamListener.on(line(1, NOW));
    assertThat(streamListener.counts().doubled()).isEqualTo(1);
  }

  @Test
  void eventsMayArriveOnceMoreAfterAReset() {
    streamListener.on(new StreamEvent.Point(point(1, 1)));
    streamListener.on(line(1, NOW));
    streamListener.on(new StreamEvent.Reset("{}"));
    streamListener.on(new StreamEvent.Point(point(1, 1)));
    streamListener.on(line(1, NOW));
    assertThat(streamListener.counts().doubled()).isZero();

    streamListener.on(new StreamEvent.Point(point(1, 1)));
    streamListener.on(line(1, NOW));
    assertThat(streamListener.counts().doubled()).isEqualTo(2);
  }

  @Test
  void anAnnouncedGapExplainsAMissingMetric() {
    streamListener.on(new StreamEvent.Point(point(1, 1)));
    streamListener.on(
        new StreamEvent.Gap(
            "{\"topic\":\"trainyard.metrics\",\"partition\":3,\"from\":7,\"to\":8}"));
    streamListener.on(new StreamEvent.Point(point(1, 3)));
    MetricHistory history =
        new MetricHistory("r", 3, List.of(point(1, 1), point(1, 2), point(1, 3)), null);

    assertThat(streamListener.missedPoints(List.of(history)))
        .isEqualTo(new ReceivedMetricPoints.MissedPoints(1, 0));
  }
}
