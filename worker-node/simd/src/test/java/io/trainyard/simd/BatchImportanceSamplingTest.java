package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.simd.Layer.Pass;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchImportanceSamplingTest {
  private static final int ITEMS = 64;
  private static final int DRAWS = 5_000;

  @ParameterizedTest
  @ValueSource(doubles = {1e-6, 1, 300})
  void keepsTheMeanOfEachGradientAndAddsTwoPercentOfVariance(double scale) {
    IntToDoubleFunction gradient = item -> scale * Math.pow(-0.9, item * 7 % ITEMS);
    double[][] draws =
        IntStream.range(0, DRAWS)
            .mapToObj(seed -> draw(gradient, seed, 0))
            .toArray(double[][]::new);

    double variance = 0;
    double squares = 0;
    for (int item = 0; item < ITEMS; item++) {
      double exact = gradient.applyAsDouble(item);
      double mean = 0;
      for (double[] draw : draws) {
        mean += draw[item] / DRAWS;
        variance += Math.pow(draw[item] - exact, 2) / DRAWS;
      }
      assertThat(mean).isCloseTo(exact, within(0.005 * scale));
      squares += exact * exact;
    }
    assertThat(variance / squares).isCloseTo(0.02, within(0.001));
    assertThat(Arrays.stream(draws[0]).filter(sampled -> sampled != 0).count()).isBetween(20L, 40L);
  }

  @Test
  void eachMicroBatchDrawsForItself() {
    IntToDoubleFunction gradient = item -> Math.pow(0.9, item);

    assertThat(draw(gradient, 1, 0))
        .isEqualTo(draw(gradient, 1, 0))
        .isNotEqualTo(draw(gradient, 1, ITEMS));
  }

  @Test
  void similarGradientsASingleOneAndNoneStayAsTheyAre() {
    List<IntToDoubleFunction> cases =
        List.of(item -> 20 + item, item -> item == 5 ? 1 : 0, item -> 0);
    for (IntToDoubleFunction gradient : cases) {
      double[] exact = IntStream.range(0, ITEMS).mapToDouble(gradient).toArray();
      for (int seed = 0; seed < 200; seed++) {
        assertThat(draw(gradient, seed, 0)).isEqualTo(exact);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY})
  void signsOfDivergenceStay(double sign) {
    assertThat(draw(item -> item == 1 ? sign : 1, 1, 0)).startsWith(1, sign, 1);
  }

  /** Returns the gradient with which each item takes part, or 0. */
  private static double[] draw(IntToDoubleFunction gradient, long seed, int firstItem) {
    Matrix gradients = new Matrix().reserve(ITEMS, 2);
    for (int item = 0; item < ITEMS; item++) {
      gradients.row(item)[item % 2] = (float) gradient.applyAsDouble(item);
    }
    Pass back =
        new BatchImportanceSampling(List.of())
            .draw(gradients, 2, Pass.ofFirstStep(firstItem, ITEMS, true, seed, Splitter.NONE));
    assertThat(back.batchSize()).isPositive();
    double[] sampled = new double[ITEMS];
    for (int item = 0; item < back.batchSize(); item++) {
      int row = back.forwardRow(item);
      sampled[row] = gradients.row(row)[row % 2];
    }
    return sampled;
  }
}
