package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class JournalAvailabilityTest {
  private final JournalAvailability availability = new JournalAvailability(0);

  @Test
  void isAvailableWhileAnswersArriveInTime() {
    availability.confirm(seconds(10), seconds(15));

    assertThat(availability.isAvailable(seconds(16))).isTrue();
    assertThat(availability.isAvailable(seconds(17))).isFalse();
  }

  @Test
  void ignoresAnAnswerThatArrivesTooLate() {
    availability.confirm(seconds(10), seconds(16));

    assertThat(availability.isAvailable(seconds(16))).isFalse();
  }

  @Test
  void countsAnAnswerFromTheTimeOfItsRequest() {
    availability.confirm(seconds(1), seconds(5));

    assertThat(availability.mustSuspend(seconds(31))).isFalse();
    assertThat(availability.mustSuspend(seconds(32))).isTrue();
  }

  @Test
  void anOlderAnswerDoesNotReplaceANewerOne() {
    availability.confirm(seconds(4), seconds(4));
    availability.confirm(seconds(1), seconds(5));

    assertThat(availability.isAvailable(seconds(10))).isTrue();
  }

  private static long seconds(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
