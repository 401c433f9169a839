package io.trainyard.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

class ReluPoolingPassTest {
  @Test
  void givesTheErrorToTheFirstOfEqualMaxima() {
    assertPools(2, 2, row(3, 3, 3, 3), row(3), row(7, 0, 0, 0));
    assertPools(2, 2, row(1, 3, 3, 2), row(3), row(0, 7, 0, 0));
    assertPools(2, 2, row(1, 2, 3, 3), row(3), row(0, 0, 7, 0));
  }

  @Test
  void ignoresTheLastRowAndColumnOfOddSizes() {
    assertPools(
        3,
        5,
        row(1, 2, 5, 4, 9, /* next row */ 0, 1, 2, 3, 9, /* next row */ 9, 9, 9, 9, 9),
        row(2, 5),
        row(0, 7, 8, 0, 0, /* next row */ 0, 0, 0, 0, 0, /* next row */ 0, 0, 0, 0, 0));
  }

  @Test
  void givesNoErrorToZerosAndNegativeNumbers() {
    assertPools(2, 2, row(-0f, -0f, -0f, -0f), row(0), row(0, 0, 0, 0));
    assertPools(2, 2, row(-0f, 0, -1, -2), row(0), row(0, 0, 0, 0));
    assertPools(2, 2, row(-4, -3, -1, -2), row(0), row(0, 0, 0, 0));
    assertPools(2, 2, row(-0f, -3, Float.MIN_VALUE, 0), row(Float.MIN_VALUE), row(0, 0, 7, 0));
  }

  /** With two equal planes, and an output error of 7, 8, … in each. */
  private static void assertPools(
      int height, int width, float[] input, float[] output, float[] inputError) {
    ReluPoolingPass pass = new ReluPoolingPass(2, height, width);
    INDArray pooled = Nd4j.createFromArray(new float[2 * output.length]);
    INDArray error = Nd4j.createFromArray(new float[2 * input.length]);
    float[] outputError = new float[output.length];
    for (int i = 0; i < output.length; i++) {
      outputError[i] = 7 + i;
    }

    pass.forward(Nd4j.createFromArray(twice(input)), pooled, /* training= */ true);
    pass.backward(Nd4j.createFromArray(twice(outputError)), error);

    // Arrays distinguish 0 from -0.
    assertThat(pooled.data().asFloat()).isEqualTo(twice(output));
    assertThat(error.data().asFloat()).isEqualTo(twice(inputError));
  }

  private static float[] twice(float[] values) {
    float[] twice = Arrays.copyOf(values, 2 * values.length);
    System.arraycopy(values, 0, twice, values.length, values.length);
    return twice;
  }

  private static float[] row(float... values) {
    return values;
  }
}
