package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ElementwiseTest {
  private static final int LENGTH = 8192;

  @Test
  void activationsAreAsExactAsFloats() {
    float[] arguments = new float[LENGTH];
    for (int i = 0; i < LENGTH; i++) {
      arguments[i] = (i - LENGTH / 2) / 150f;
    }
    arguments[0] = Float.NEGATIVE_INFINITY;
    arguments[1] = Float.MAX_VALUE;
    float[] tanh = new float[LENGTH];
    float[] sigmoid = arguments.clone();

    Elementwise.tanh(arguments, tanh, 0, LENGTH);
    Elementwise.sigmoid(sigmoid, sigmoid, 0, LENGTH);

    for (int i = 0; i < LENGTH; i++) {
      assertThat((double) tanh[i]).isCloseTo(Math.tanh(arguments[i]), within(3e-7));
      assertThat((double) sigmoid[i]).isCloseTo(1 / (1 + Math.exp(-arguments[i])), within(3e-7));
    }
  }

  @Test
  void everyOperationKeepsNotANumber() {
    float[] values = new float[VectorWidth.LANES];
    values[0] = Float.NaN;

    Relu.forwardUnit(values, 1, 0, 0);
    Elementwise.flushToZero(values, 1, 1);
    Elementwise.tanh(values, values, 0, 1);
    Elementwise.sigmoid(values, values, 0, 1);

    assertThat(values[0]).isNaN();
  }
}
