package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SmoothingTest {
  private static final int SIZE = 200;
  private final double[] iterations =
      IntStream.rangeClosed(1, SIZE).mapToDouble(i -> 10 * i).toArray();
  private final double[] noise = new Random(1).doubles(SIZE).toArray();

  @Test
  void doesNotLagBehindAStraightLine() {
    assertThat(smooth(iterations, 0.9)).containsExactly(iterations, within(1e-6));
  }

  @Test
  void removesMostOfTheNoise() {
    double[] middle = Arrays.copyOfRange(smooth(noise, 0.9), 50, 150);

    assertThat(middle)
        .containsExactly(IntStream.range(0, 100).mapToDouble(i -> 0.5).toArray(), within(0.2));
  }

  @Test
  void takesNoNoiseAfterAThinnedPartForAJump() {
    Arrays.setAll(noise, i -> i < 100 ? 0.5 + 0.02 * (i / 25 % 2) : noise[i]);

    assertThat(Arrays.stream(smooth(noise, 0.9), 110, 180)).allMatch(y -> y > 0.3 && y < 0.7);
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, 1e30})
  void aValueThatCannotBeAveragedChangesNoOther(double odd) {
    double[] values = new double[SIZE];
    Arrays.fill(values, 2);
    values[50] = odd;

    assertThat(smooth(values, 0.9)).containsExactly(values, within(1e-9));
  }

  @Test
  void continuesWithNewValues() {
    Arrays.setAll(noise, i -> noise[i] + (i > 120 || i == 60 ? 20 : 0));
    Smoothing stepwise = new Smoothing();
    for (int size = 0; size < SIZE; size++) {
      stepwise.smooth(iterations, noise, size, 0.9, 0);
    }

    assertThat(stepwise.smooth(iterations, noise, SIZE, 0.9, 0))
        .containsExactly(smooth(noise, 0.9));
  }

  @Test
  void startsAgainWhenEarlierValuesOrTheStrengthChange() {
    Smoothing smoothing = new Smoothing();
    smoothing.smooth(iterations, iterations, SIZE, 0.9, 0);

    assertThat(smoothing.smooth(iterations, noise, SIZE, 0.9, 1))
        .containsExactly(smooth(noise, 0.9));
    assertThat(smoothing.smooth(iterations, noise, SIZE, 0, 1)).containsExactly(noise);
  }

  private double[] smooth(double[] values, double strength) {
    return new Smoothing().smooth(iterations, values, SIZE, strength, 0);
  }
}
