package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ActivationTest {
  private static final int LENGTH = 1024;

  @ParameterizedTest
  @EnumSource
  void hasTheValuesAndDerivativesOfItsDefinition(Activation activation) {
    float[] inputs = new float[LENGTH];
    for (int i = 0; i < LENGTH; i++) {
      inputs[i] = (i - 511.5f) / 16;
    }
    float[] values = new float[LENGTH];
    float[] derivatives = new float[LENGTH];

    activation.forward(inputs, values, derivatives, LENGTH);

    DoubleUnaryOperator exact = definition(activation);
    for (int i = 0; i < LENGTH; i++) {
      double x = inputs[i];
      double derivative = (exact.applyAsDouble(x + 1e-6) - exact.applyAsDouble(x - 1e-6)) / 2e-6;
      assertThat((double) values[i]).isCloseTo(exact.applyAsDouble(x), within(1e-5));
      assertThat((double) derivatives[i]).isCloseTo(derivative, within(1e-5));
    }
  }

  @ParameterizedTest
  @EnumSource
  void keepsNanAndMakesNoneOfHugeNumbers(Activation activation) {
    float[] values = new float[LENGTH];
    float[] derivatives = new float[LENGTH];
    values[0] = Float.NaN;
    values[1] = 1e38f;
    values[2] = -1e38f;

    activation.forward(values.clone(), values, derivatives, 3);

    assertThat(values[0]).isNaN();
    assertThat(values[1] + values[2] + derivatives[1] + derivatives[2]).isFinite();
  }

  private static DoubleUnaryOperator definition(Activation activation) {
    return switch (activation) {
      case RELU -> x -> Math.max(0, x);
      case GELU -> x -> x / (1 + Math.exp(-1.702 * x));
      case SIGMOID -> x -> 1 / (1 + Math.exp(-x));
      case TANH -> Math::tanh;
      case SELU -> x -> 1.050700987 * (x > 0 ? x : 1.673263242 * Math.expm1(x));
    };
  }
}
