package io.trainyard.system.download;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import okhttp3.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryHeadersTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Retry-After | 120                                           | 120
          retry-after | Sun, 01 Mar 2026 12:01:30 GMT                 | 90
          Retry-After | Sun, 01 Mar 2026 11:00:00 GMT                 | 0
          Retry-After | soon                                          | 0
          Retry-After | -5                                            | 0
          RateLimit   | "resolvers";r=0;t=55                          | 55
          ratelimit   | "api"; t=7; r=0                               | 7
          RateLimit   | "resolvers";r=40;t=55                         | 0
          RateLimit   | "day";r=9;t=8000, "minute";r=0;t=20           | 20
          """)
  void readsTheWait(String name, String value, int seconds) {
    assertThat(waitOf(Map.of(name, List.of(value)))).isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void theLongerWaitCountsAndADateIsReadByTheServersClock() {
    assertThat(
            waitOf(
                Map.of(
                    "Date", List.of("Mon, 02 Mar 2026 08:00:00 GMT"),
                    "Retry-After", List.of("Mon, 02 Mar 2026 08:00:40 GMT"),
                    "RateLimit", List.of("\"resolvers\";r=0;t=30"))))
        .isEqualTo(Duration.ofSeconds(40));
  }

  @Test
  void anyTextGivesAWaitThatIsNotNegative() {
    List<String> pieces =
        List.of(
            ";",
            ",",
            " ",
            "r=0",
            "t=",
            "-",
            "9",
            "99999999999999999999",
            "\"",
            "Sun, 01 Mar ",
            "2026",
            " 12:00:00 GMT");
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      List<String> text =
          List.of(
              random
                  .ints(random.nextInt(9), 0, pieces.size())
                  .mapToObj(pieces::get)
                  .collect(Collectors.joining()));

      assertThat(waitOf(Map.of("Retry-After", text, "RateLimit", text, "Date", text)))
          .as("%s", text)
          .isGreaterThanOrEqualTo(Duration.ZERO);
    }
  }

  private static Duration waitOf(Map<String, List<String>> headers) {
    Headers.Builder all = new Headers.Builder();
    headers.forEach((name, values) -> values.forEach(value -> all.add(name, value)));
    return RetryHeaders.waitOf(all.build(), NOW);
  }
}
