package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.helper.ledger.Release;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelperPauseTest {
  @ParameterizedTest
  @CsvSource({
    "LATE, '[1, 2, 4, 8, 8, 8, 8, 8, 8]'",
    "NOT_FINITE, '[1, 2, 4, 8, 16, 32, 64, 120, 120]'",
    "NO_GAIN, '[8, 16, 32, 64, 120, 120, 120, 120, 120]'"
  })
  void aLastingFaultDoublesThePause(Release why, String seconds) {
    Stream<HelperPause> pauses =
        Stream.iterate(
            HelperPause.after(null, why, 0), last -> HelperPause.after(last, why, last.until()));

    assertThat(pauses.limit(9).map(pause -> pause.length() / 1_000_000_000).toList())
        .hasToString(seconds);
  }

  @ParameterizedTest
  @CsvSource({"HIGH_LOSS, LARGE_CHANGE", "NO_GAIN, SLOW_LINK"})
  void reasonsOfOneKindAddUp(Release first, Release second) {
    HelperPause pause = HelperPause.after(null, first, 0);

    assertThat(HelperPause.after(pause, second, pause.until()).length())
        .isEqualTo(2 * pause.length());
  }

  @Test
  void anotherReasonOrALongTimeOfHelpStartsAgain() {
    HelperPause longest = new HelperPause(Release.NO_GAIN, 0, Duration.ofMinutes(2).toNanos());

    assertThat(HelperPause.after(longest, Release.LATE, 0).length())
        .isEqualTo(Duration.ofSeconds(1).toNanos());
    assertThat(HelperPause.after(longest, Release.NO_GAIN, longest.length()).length())
        .isEqualTo(Duration.ofSeconds(8).toNanos());
  }
}
