package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HorizonsTest {
  @ParameterizedTest(name = "{5}")
  @CsvSource({
    "1, 1000, 14, 1000, 112, few series get eight backtests",
    "11, 1000, 14, 1000, 42, many series get three",
    "1, 1000, 2, 1000, 48, a short horizon gets more",
    "1, 200, 14, 1000, 40, they take at most a fifth",
    "1, 50, 14, 1000, 14, unless a horizon needs more",
    "1, 30, 14, 1000, 10, but never more than a third",
    "1, 1000, 14, 100, 50, half of what is stored stays their past",
    "1, 1000, 14, 20, 14, unless no horizon would be left"
  })
  void backtestsTakeTheLastSteps(
      int series, int length, int horizon, int stored, int tested, String rule) {
    Series one = new Series(List.of(), 0, new float[length], List.of());
    assertThat(length - Horizons.cutoff(Collections.nCopies(series, one), horizon, stored))
        .as(rule)
        .isEqualTo(tested);
  }
}
