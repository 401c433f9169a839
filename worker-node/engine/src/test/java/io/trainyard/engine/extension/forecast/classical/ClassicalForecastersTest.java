package io.trainyard.engine.extension.forecast.classical;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.extension.forecast.Forecaster;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClassicalForecastersTest {
  private static final TimeStep HOURS = TimeStep.of(TimeStep.Unit.SECOND, 3600, 0, 1);
  private static final TimeStep DAYS = TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1);
  private static final TimeStep WEEKS = TimeStep.of(TimeStep.Unit.DAY, 7, 0, 1);
  private static final TimeStep MONTHS = TimeStep.of(TimeStep.Unit.MONTH, 1, 0, 1);
  private static final TimeStep YEARS = TimeStep.of(TimeStep.Unit.YEAR, 1, 0, 1);

  private final Random random = new Random(1);

  @Test
  void aSeasonThatGrowsWithTheLevelGoesOn() {
    assertFollowed(MONTHS, 96, 12, i -> (100 + i) * (1 + 0.4 * wave(i, 12)), 1, 5);
  }

  @Test
  void aSeasonAroundZeroGoesOn() {
    assertFollowed(DAYS, 100, 14, i -> i % 7 == 5 ? 20 : -5, 1, 1);
  }

  @Test
  void hoursKeepTheirWeekend() {
    assertFollowed(
        HOURS, 5 * 168, 168, i -> 50 + 10 * wave(i, 24) - (i % 168 >= 120 ? 20 : 0), 1, 1.5);
  }

  @Test
  void daysAndWeeksKeepTheirYear() {
    assertFollowed(DAYS, 4 * 365, 90, i -> 100 + 30 * wave(i, 365) + i % 7, 3, 2);
    assertFollowed(WEEKS, 4 * 52, 26, i -> 100 + 30 * wave(i, 52), 3, 3);
  }

  @Test
  void noiseIsNotTakenForALongSeason() {
    assertFollowed(WEEKS, 3 * 52, 52, i -> 100, 10, 2.5);
  }

  @Test
  void smoothingFollowsATrendAndThetaHalvesIt() {
    List<Series> line = List.of(series(40, i -> 10 + 2 * i));

    double[] smoothed = new ExponentialSmoothing(YEARS, 10).forecast(line).get(0);
    double[] theta = new Theta(YEARS, 10).forecast(line).get(0);

    assertThat(smoothed[9]).isBetween(104.0, 108.1);
    assertThat(theta[9]).isCloseTo(98, within(0.2));
  }

  @Test
  void aPlannedPromotionRaisesItsDayAlone() {
    float[] planned = series(103, i -> i == 101 || (i < 100 && i % 9 == 4) ? 1 : 0).values();
    Series sales =
        series(100, i -> i == 49 ? Double.NaN : 50 + 50 * planned[i] + random.nextGaussian());
    float[] useless = series(103, i -> i < 100 ? random.nextDouble() : 1e9).values();
    Series past = new Series(List.of(), 0, sales.values(), List.of(useless, planned));

    for (Forecaster method : both(DAYS, 3)) {
      assertThat(method.forecast(List.of(past)).get(0))
          .containsExactly(new double[] {50, 100, 50}, within(3.0));
    }
  }

  @Test
  void bothHeatAndColdCanRaiseAValue() {
    float[] degrees = series(102, i -> i < 100 ? random.nextInt(41) : 40 * (i - 100)).values();
    Series power = series(100, i -> Math.pow(degrees[i] - 20, 2) - 100 + random.nextGaussian());
    Series past = new Series(List.of(), 0, power.values(), List.of(degrees));

    assertThat(new Theta(DAYS, 2).forecast(List.of(past)).get(0))
        .containsExactly(new double[] {300, 300}, within(5.0));
  }

  @Test
  void oddSeriesGetFiniteForecastsNearTheirValues() {
    List<IntToDoubleFunction> shapes =
        List.of(
            i -> 0,
            i -> -3,
            i -> i % 11 == 1 ? 5 : 0,
            i -> 1e30 * random.nextDouble(),
            i -> 1e-30 * random.nextDouble(),
            i -> i == 3 ? 1e30 : 1e-30,
            i -> i % 3 == 1 ? Double.NaN : -i);
    for (TimeStep step : List.of(DAYS, WEEKS, MONTHS, YEARS)) {
      for (int length : new int[] {1, 2, 3, 5, 14, 24, 104, 730}) {
        for (IntToDoubleFunction shape : shapes) {
          Series past = series(length, shape);
          double largest = past.known().map(Math::abs).max().orElseThrow();
          for (Forecaster method : both(step, 3)) {
            assertThat(Arrays.stream(method.forecast(List.of(past)).get(0)))
                .hasSize(3)
                .allMatch(value -> Math.abs(value) <= 5 * largest);
          }
        }
      }
    }
  }

  @Test
  void aForecastDoesNotDependOnTheOtherSeries() {
    Series one = series(60, i -> random.nextDouble());
    Series other = series(90, i -> i);
    for (Forecaster method : both(MONTHS, 6)) {
      assertThat(method.forecast(List.of(other, one)).get(1))
          .isEqualTo(method.forecast(List.of(one)).get(0));
    }
  }

  private void assertFollowed(
      TimeStep step, int length, int horizon, IntToDoubleFunction truth, double noise, double off) {
    Series past = series(length, i -> truth.applyAsDouble(i) + noise * random.nextGaussian());
    for (Forecaster method : both(step, horizon)) {
      double[] next = method.forecast(List.of(past)).get(0);
      double sum =
          IntStream.range(0, horizon)
              .mapToDouble(i -> Math.abs(next[i] - truth.applyAsDouble(length + i)))
              .sum();
      assertThat(sum / horizon).as("%s", method).isLessThan(off);
    }
  }

  private static List<Forecaster> both(TimeStep step, int horizon) {
    return List.of(new ExponentialSmoothing(step, horizon), new Theta(step, horizon));
  }

  private static double wave(int position, int length) {
    return Math.sin(2 * Math.PI * position / length);
  }

  private static Series series(int length, IntToDoubleFunction value) {
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] = (float) value.applyAsDouble(i);
    }
    return new Series(List.of(), 0, values, List.of());
  }
}
