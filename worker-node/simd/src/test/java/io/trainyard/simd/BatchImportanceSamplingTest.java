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
  void keepsTheMeanOfEachErrorAndAddsTwoPercentOfVariance(double scale) {
    IntToDoubleFunction error = item -> scale * Math.pow(-0.9, item * 7 % ITEMS);
    double[][] draws =
        IntStream.range(0, DRAWS).mapToObj(seed -> draw(error, seed, 0)).toArray(double[][]::new);

    double variance = 0;
    double squares = 0;
    for (int item = 0; item < ITEMS; item++) {
      double exact = error.applyAsDouble(item);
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
  void eachSliceDrawsForItself() {
    IntToDoubleFunction error = item -> Math.pow(0.9, item);

    assertThat(draw(error, 1, 0)).isEqualTo(draw(error, 1, 0)).isNotEqualTo(draw(error, 1, ITEMS));
  }

  @Test
  void similarErrorsASingleOneAndNoneStayAsTheyAre() {
    List<IntToDoubleFunction> cases =
        List.of(item -> 20 + item, item -> item == 5 ? 1 : 0, item -> 0);
    for (IntToDoubleFunction error : cases) {
      double[] exact = IntStream.range(0, ITEMS).mapToDouble(error).toArray();
      for (int seed = 0; seed < 200; seed++) {
        assertThat(draw(error, seed, 0)).isEqualTo(exact);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY})
  void signsOfDivergenceStay(double sign) {
    assertThat(draw(item -> item == 1 ? sign : 1, 1, 0)).startsWith(1, sign, 1);
  }

  /** The error with which each item takes part, or 0. */
  private static double[] draw(IntToDoubleFunction error, long seed, int firstItem) {
    Matrix errors = new Matrix().reserve(ITEMS, 2);
    for (int item = 0; item < ITEMS; item++) {
      errors.row(item)[item % 2] = (float) error.applyAsDouble(item);
    }
    Pass back =
        new BatchImportanceSampling(List.of())
            .draw(errors, 2, new Pass(firstItem, ITEMS, true, seed, Splitter.NONE));
    assertThat(back.batchSize()).isPositive();
    double[] sampled = new double[ITEMS];
    for (int item = 0; item < back.batchSize(); item++) {
      int row = back.forwardRow(item);
      sampled[row] = errors.row(row)[row % 2];
    }
    return sampled;
  }
}
