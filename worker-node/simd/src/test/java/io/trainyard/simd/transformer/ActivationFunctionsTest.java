package io.trainyard.simd.transformer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.simd.Matrix;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivationFunctionsTest {
  @ParameterizedTest
  @CsvSource({
    "-100, 0",
    "-3, 0.0013499",
    "-1, 0.1586553",
    "0, 0.5",
    "0.5, 0.6914625",
    "2, 0.9772499",
    "100, 1"
  })
  void geluFollowsTheNormalDistribution(float x, double distribution) {
    float[] output = new float[16];
    float[] derivatives = new float[16];
    Gelu.forward(Arrays.copyOf(new float[] {x, Float.NaN}, 16), output, derivatives, 2);

    double density = Math.exp(-x * x / 2) / Math.sqrt(2 * Math.PI);
    assertThat((double) output[0]).isCloseTo(x * distribution, within(2e-6));
    assertThat((double) derivatives[0]).isCloseTo(distribution + x * density, within(1e-5));
    assertThat(output[1]).isNaN();
  }

  @Test
  void softmaxIsExactAlsoForLargeScoresAndNeverSubnormal() {
    int columns = 401;
    Matrix scores = new Matrix().reserve(2, columns);
    for (int i = 0; i < columns; i++) {
      scores.row(0)[i] = 1200;
      scores.row(1)[i] = 1000 + i;
    }
    Softmax.forward(scores, 2, columns, 0.5f);

    for (int i = 0; i < columns; i++) {
      assertThat((double) scores.row(0)[i])
          .isCloseTo(1 / (1 + Math.exp((i - 200) / 2.0)), within(2e-6))
          .isGreaterThan(1e-12);
    }
  }
}
