package io.trainyard.node.helper.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelperReleaseBackoffTest {
  @ParameterizedTest
  @CsvSource({
    "LATE, '[1, 2, 4, 8, 8, 8, 8, 8, 8]'",
    "NOT_FINITE, '[1, 2, 4, 8, 16, 32, 64, 120, 120]'",
    "NO_GAIN, '[8, 16, 32, 64, 120, 120, 120, 120, 120]'"
  })
  void aLastingFaultDoublesTheBackoff(HelperReleaseReason why, String seconds) {
    Stream<HelperReleaseBackoff> pauses =
        Stream.iterate(
            HelperReleaseBackoff.after(null, why, 0),
            last -> HelperReleaseBackoff.after(last, why, last.until()));

    assertThat(pauses.limit(9).map(pause -> pause.nanos() / 1_000_000_000).toList())
        .hasToString(seconds);
  }

  @ParameterizedTest
  @CsvSource({"HIGH_LOSS, LARGE_CHANGE", "NO_GAIN, SLOW_LINK"})
  void reasonsOfOneKindAddUp(HelperReleaseReason first, HelperReleaseReason second) {
    HelperReleaseBackoff pause = HelperReleaseBackoff.after(null, first, 0);

    assertThat(HelperReleaseBackoff.after(pause, second, pause.until()).nanos())
        .isEqualTo(2 * pause.nanos());
  }

  @Test
  void anotherReasonOrALongTimeOfHelpStartsAgain() {
    HelperReleaseBackoff longest =
        new HelperReleaseBackoff(HelperReleaseReason.NO_GAIN, 0, Duration.ofMinutes(2).toNanos());

    assertThat(HelperReleaseBackoff.after(longest, HelperReleaseReason.LATE, 0).nanos())
        .isEqualTo(Duration.ofSeconds(1).toNanos());
    assertThat(
            HelperReleaseBackoff.after(longest, HelperReleaseReason.NO_GAIN, longest.nanos())
                .nanos())
        .isEqualTo(Duration.ofSeconds(8).toNanos());
  }
}
