package io.trainyard.desktop.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.telemetry.LiveDataStart;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.live.FeedStatus.Source;
import io.trainyard.desktop.page.SampleRecords;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeedDeduplicatorTest {
  private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");

  private final List<String> received = new ArrayList<>();
  private final List<FeedStatus> statuses = new ArrayList<>();
  private final FeedDeduplicator delivery =
      new FeedDeduplicator(
          new RecordingListener(), statuses::add, Clock.fixed(NOW, ZoneOffset.UTC));

  @Test
  void deliversEachPointOnceFromAllSources() {
    delivery.deliverStored(history(point(1, 1, NOW), point(1, 2, NOW)));
    delivery.deliverLive(List.of(point(1, 2, NOW), point(1, 3, NOW), point(2, 1, NOW)));

    assertThat(received).containsExactly("1/1", "1/2", "1/3", "2/1");
  }

  @Test
  void fillsGapsAtTheEndOfTheHistory() {
    delivery.deliverStored(history(point(1, 1, NOW), point(1, 4, NOW)));
    delivery.continueAfterHistory();
    delivery.deliverLive(List.of(point(1, 2, NOW), point(1, 3, NOW), point(1, 4, NOW)));
    delivery.deliverLive(List.of(point(1, 4, NOW), point(1, 5, NOW)));

    assertThat(received).containsExactly("1/1", "1/4", "1/2", "1/3", "1/4", "1/5");
  }

  @Test
  void deliversNothingAgainFromALaterHistory() {
    StoredTelemetry history = history(point(1, 1, NOW), point(1, 2, NOW), point(2, 1, NOW));
    delivery.deliverStored(history);
    delivery.continueAfterHistory();
    delivery.deliverLive(List.of(point(2, 2, NOW)));
    received.clear();

    delivery.deliverStored(history);
    delivery.continueAfterHistory();
    delivery.deliverStored(history);

    assertThat(received).isEmpty();
  }

  @Test
  void deliversEachLineOnce() {
    LogLine own = new LogLine("worker-1", "r", 1, 1, "INFO", "l", "a", NOW);
    LogLine masters = new LogLine("master", "r", null, 1, "INFO", "l", "b", NOW);

    delivery.deliverLogs(List.of(own, masters));
    delivery.deliverLogs(List.of(own, masters));

    assertThat(received).containsExactly("a", "b");
  }

  @Test
  void fillsGapsOfTheLogAtTheEndOfTheHistory() {
    StreamPosition position = new StreamPosition(0, 1);
    LiveDataStart end = new LiveDataStart(position, position, "1");
    delivery.deliverStored(new StoredTelemetry(List.of(), List.of(line(1), line(4)), end, null));
    delivery.deliverLogs(List.of(line(2), line(3), line(4), line(5)));
    assertThat(received).containsExactly("1", "4", "2", "3", "5");
    received.clear();

    List<LogLine> later = List.of(line(1), line(2), line(3), line(4), line(5), line(7));
    delivery.deliverStored(new StoredTelemetry(List.of(), later, end, null));
    delivery.deliverLogs(List.of(line(4), line(5), line(6), line(7), line(8)));

    assertThat(received).containsExactly("7", "6", "8");
  }

  private static LogLine line(long number) {
    return new LogLine(
        "worker-1", "r", 1, number, "INFO", "l", Long.toString(number), NOW.plusMillis(number));
  }

  @Test
  void startsAgainAfterAReset() {
    delivery.deliverStored(history(point(1, 1, NOW)));
    delivery.reset();
    delivery.deliverStored(history(point(1, 1, NOW)));

    assertThat(received).containsExactly("1/1", "reset", "1/1");
  }

  @Test
  void measuresTheDelayOfNewPointsOnly() {
    delivery.setSource(Source.KAFKA);
    delivery.deliverLive(List.of(point(1, 1, NOW.minusSeconds(60))));
    assertThat(statuses).containsExactly(new FeedStatus(Source.KAFKA, -1));

    delivery.deliverLive(List.of(point(1, 2, NOW.plusMillis(1))));
    assertThat(statuses).last().isEqualTo(new FeedStatus(Source.KAFKA, 0));
  }

  @Test
  void aNewSourceHasNoDelayYet() {
    delivery.setSource(Source.KAFKA);
    delivery.deliverLive(List.of(point(1, 1, NOW.plusMillis(1))));

    delivery.setSource(Source.SSE);

    assertThat(statuses).last().isEqualTo(new FeedStatus(Source.SSE, -1));
  }

  private static StoredTelemetry history(Metric... points) {
    return new StoredTelemetry(List.of(points), List.of(), null, null);
  }

  private static Metric point(int attempt, long sequence, Instant at) {
    return SampleRecords.iteration("r", attempt, sequence, "w", 1, 1, sequence, 9, 1, 1, at);
  }

  private final class RecordingListener implements FeedListener {
    @Override
    public void metrics(List<Metric> points) {
      points.forEach(point -> received.add(point.attempt() + "/" + point.sequence()));
    }

    @Override
    public void logs(List<LogLine> lines) {
      lines.forEach(line -> received.add(line.message()));
    }

    @Override
    public void reset() {
      received.add("reset");
    }
  }
}
