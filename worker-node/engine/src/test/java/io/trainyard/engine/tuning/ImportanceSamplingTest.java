package io.trainyard.engine.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class ImportanceSamplingTest {
  @Test
  void aSmallGradientSeldomTakesPartAndKeepsItsMean() {
    double[] sampled =
        new Random(1).longs(20_000).mapToDouble(seed -> sample(seed, 0.024f, -0.032f)[1]).toArray();

    assertThat(DoubleStream.of(sampled).filter(gradient -> gradient != 0).count())
        .isBetween(1850L, 2150L);
    assertThat(DoubleStream.of(sampled).average().orElseThrow()).isCloseTo(-0.032, within(0.002));
  }

  @Test
  void mistakesZerosAndSignsOfDivergenceStay() {
    assertThat(sample(1, 0.5f, -0.5f)).containsExactly(0.5f, -0.5f);
    assertThat(sample(1, 0, 0)).containsOnly(0);
    assertThat(sample(1, Float.NaN)[0]).isNaN();
  }

  private static float[] sample(long seed, float... gradLogits) {
    ImportanceSampling.apply(gradLogits, seed);
    return gradLogits;
  }
}
