package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CheckpointScheduleTest {
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000);
  private final CheckpointSchedule schedule =
      new CheckpointSchedule(CheckpointSchedule.Intervals.defaults(), clock::get);

  @Test
  void isDueAtTheEndOfAnEpoch() {
    assertThat(schedule.isDue(false)).isFalse();
    assertThat(schedule.isDue(true)).isTrue();
  }

  @Test
  void isDueWithinAnEpochAfterThirtySeconds() {
    pass(Duration.ofSeconds(30).minusNanos(1));
    assertThat(schedule.isDue(false)).isFalse();

    pass(Duration.ofNanos(1));
    assertThat(schedule.isDue(false)).isTrue();
  }

  @Test
  void countsFromTheStartOfTheLastCheckpoint() {
    take(Duration.ofSeconds(1));

    pass(Duration.ofSeconds(28));
    assertThat(schedule.isDue(false)).isFalse();
    pass(Duration.ofSeconds(1));
    assertThat(schedule.isDue(false)).isTrue();
  }

  @Test
  void waitsLongerAfterAnExpensiveCheckpoint() {
    take(Duration.ofSeconds(3));

    pass(Duration.ofSeconds(57).minusNanos(1));
    assertThat(schedule.isDue(false)).isFalse();
    assertThat(schedule.isDue(true)).isFalse();
    pass(Duration.ofNanos(1));
    assertThat(schedule.isDue(false)).isTrue();
    assertThat(schedule.isDue(true)).isTrue();
  }

  @Test
  void allowsOneCheckpointAtATime() {
    schedule.started();
    pass(Duration.ofHours(1));

    assertThat(schedule.isDue(true)).isFalse();
    assertThatThrownBy(schedule::started).isInstanceOf(IllegalStateException.class);
    schedule.finished(Duration.ofSeconds(1));
    assertThat(schedule.isDue(false)).isTrue();
    assertThatThrownBy(() -> schedule.finished(Duration.ZERO))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void usesTheGivenIntervals() {
    CheckpointSchedule often =
        new CheckpointSchedule(
            new CheckpointSchedule.Intervals(Duration.ofMillis(5), 2), clock::get);
    pass(Duration.ofMillis(5));

    assertThat(often.isDue(false)).isTrue();
    assertThatThrownBy(() -> new CheckpointSchedule.Intervals(Duration.ZERO, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new CheckpointSchedule.Intervals(Duration.ofSeconds(1), 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /** Takes a checkpoint of this duration. */
  private void take(Duration cost) {
    schedule.started();
    pass(cost);
    schedule.finished(cost);
  }

  private void pass(Duration time) {
    clock.addAndGet(time.toNanos());
  }
}
