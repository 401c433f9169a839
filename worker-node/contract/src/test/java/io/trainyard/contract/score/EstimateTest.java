package io.trainyard.contract.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EstimateTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0.9133 | 150 | 0.2 | Expect about 91 % right (85 to 95). Always guessing gives 20 %.",
        "0.9871 | 10000 | 0.1135 | Expect about 98.7 % right (98.4 to 99.0). Always guessing gives 11.4 %.",
        "1 | 25 | 0.5 | Expect about 100 % right (86 to 100). Always guessing gives 50 %.",
        "0 | 1 | 1 | Expect about 0 % right (0 to 80). Always guessing gives 100 %."
      })
  void anAccuracyHasTheDigitsThatItsItemsSupport(
      double value, int items, double baseline, String sentence) {
    assertThat(Estimate.ofAccuracy(value, baseline, items, items).sentence()).isEqualTo(sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "12412 | 11003 | 14000.0 | 41230 | 12,400 on average (11,000 to 14,000) | 41,200",
        "12412 | 10900 | 13950 | 41230 | 12,400 on average (10,000 to 14,000) | 41,000",
        "0.03127 | 0.0291 | 0.0337 | 0.1172 | 0.0313 on average (0.029 to 0.034) | 0.12",
        "7.3 | 0.4 | 130 | 9.12 | 7 on average (0.4 to 130.0) | 9.1",
        "0 | 0 | 0 | 3 | 0 on average (0 to 0) | 3.0"
      })
  void anErrorIsInTheUnitOfTheLabel(
      double value, double low, double high, double baseline, String figures, String guessing) {
    assertThat(Estimate.of("error", value, low, high, baseline, 100, null, null).sentence())
        .isEqualTo(
            "Expect to be off by about "
                + figures
                + ". Always guessing the median is off by "
                + guessing
                + ".");
  }

  @Test
  void aDifferenceIsNoiseUntilThereAreEnoughItems() {
    assertThat(accuracy(0.91, 150).differsFrom(accuracy(0.87, 150))).isFalse();
    assertThat(accuracy(0.91, 1500).differsFrom(accuracy(0.87, 1500))).isTrue();
    assertThat(accuracy(0.87, 1500).differsFrom(accuracy(0.91, 1500))).isTrue();
    assertThat(accuracy(1, 1500).differsFrom(accuracy(1, 1500))).isFalse();
  }

  @Test
  void aConfusionMatrixGivesTheEstimateAndItsLargestClassTheBaseline() {
    Estimate estimate =
        Objects.requireNonNull(Estimate.ofConfusion(List.of(List.of(46, 0), List.of(16, 0))));

    assertThat(estimate.value()).isEqualTo(46 / 62.0).isEqualTo(estimate.baseline());
    assertThat(estimate.low()).isCloseTo(0.621, within(0.001));
    assertThat(estimate.high()).isCloseTo(0.834, within(0.001));
    assertThat(estimate.beatsBaseline()).isFalse();
  }

  @Test
  void anEmptyOrImpossibleMatrixGivesNone() {
    assertThat(Estimate.ofConfusion(List.of())).isNull();
    assertThat(Estimate.ofConfusion(List.of(List.of(3, -1), List.of(0, 2)))).isNull();
    assertThat(Estimate.ofConfusion(List.of(List.of(3), List.of(2)))).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 40, 400})
  void theIntervalHoldsTheMeanOfSkewedErrors(int items) {
    Random random = new Random(items);
    int held = 0;
    for (int sample = 0; sample < 500; sample++) {
      double[] errors =
          DoubleStream.generate(() -> Math.exp(random.nextGaussian())).limit(items).toArray();
      double rmse = Math.sqrt(Arrays.stream(errors).map(error -> error * error).sum() / items);
      Estimate estimate =
          Estimate.ofErrors(
              new NumberErrors(
                  items, Arrays.stream(errors).sum() / items, rmse, null, 9, List.of()),
              items);
      held += estimate.low() <= Math.exp(0.5) && Math.exp(0.5) <= estimate.high() ? 1 : 0;
    }
    assertThat(held / 500.0).isBetween(0.9, 0.99);
  }

  @Test
  void anUnknownMetricIsNotTakenForAnError() {
    Estimate estimate = Estimate.of("auc", 0.5, 0.4, 0.6, 0.1, 100, null, null);

    assertThatIllegalArgumentException().isThrownBy(estimate::score).withMessageContaining("auc");
  }

  private static Estimate accuracy(double value, int items) {
    return Estimate.ofAccuracy(value, 0.5, items, items);
  }
}
