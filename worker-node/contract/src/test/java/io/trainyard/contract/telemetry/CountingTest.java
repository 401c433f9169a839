package io.trainyard.contract.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.AttemptView;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CountingTest {

  @Test
  void countsEverythingWhenNoAttemptIsKnown() {
    assertThat(Counting.EVERYTHING.metric(3, 1_000)).isTrue();
    assertThat(Counting.EVERYTHING.log(3, 1_000)).isTrue();
  }

  @Test
  void dropsMetricsThatALaterAttemptRepeats() {
    Counting counting = Counting.EVERYTHING.started(1, 0, 100).started(2, 50, 200);

    assertThat(counting.metric(1, 50)).isTrue();
    assertThat(counting.metric(1, 51)).isFalse();
    assertThat(counting.metric(2, 51)).isTrue();
  }

  @Test
  void considersTheStartsOfAllLaterAttempts() {
    Counting counting = Counting.EVERYTHING.started(1, 0, 0).started(2, 80, 0).started(3, 40, 0);

    assertThat(counting.metric(1, 40)).isTrue();
    assertThat(counting.metric(1, 60)).isFalse();
    assertThat(counting.metric(2, 60)).isFalse();
    assertThat(counting.metric(3, 60)).isTrue();
  }

  @Test
  void dropsLogLinesWrittenAfterALaterAttemptStarted() {
    Counting counting = Counting.EVERYTHING.started(1, 0, 100).started(2, 0, 200);

    assertThat(counting.log(1, 199)).isTrue();
    assertThat(counting.log(1, 200)).isFalse();
    assertThat(counting.log(2, 200)).isTrue();
  }

  @Test
  void dropsMetricsAfterTheLastIterationOfAnAttempt() {
    Counting counting = Counting.EVERYTHING.started(1, 0, 0).ended(1, 30);

    assertThat(counting.metric(1, 30)).isTrue();
    assertThat(counting.metric(1, 31)).isFalse();
    assertThat(counting.metric(2, 31)).isTrue();
  }

  @Test
  void readsTheAttemptsOfARunView() {
    Instant at = Instant.EPOCH;
    StreamPosition first = new StreamPosition(2, 100);
    StreamPosition second = new StreamPosition(2, 200);
    List<AttemptView> attempts =
        List.of(
            new AttemptView(1, "w", "LOST", null, at, at, at, 0L, 60L, first, first, null),
            new AttemptView(2, "w", "DECLINED", null, at, null, at, null, null, null, null, null),
            new AttemptView(3, "w", "OWNED", null, at, at, null, 50L, null, second, second, null));

    Counting counting = Counting.of(attempts);

    assertThat(counting)
        .isEqualTo(Counting.EVERYTHING.started(1, 0, 100).ended(1, 60).started(3, 50, 200));
  }
}
