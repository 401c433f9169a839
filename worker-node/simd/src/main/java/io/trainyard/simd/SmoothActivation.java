package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/** The activations that are computed from {@link Elementwise#tanh}. They keep NaN. */
public enum SmoothActivation {
  /** Computes {@code y = tanh(x)}, whose derivative is {@code 1 - y²}. */
  TANH,
  /**
   * Computes {@code scale * x} for positive x, and {@code scale * alpha * (exp(x) - 1)} otherwise.
   */
  SELU;

  private static final float SELU_SCALE = 1.050701f;
  private static final float SELU_SCALE_ALPHA = SELU_SCALE * 1.6732632f;

  /** Replaces the values with their activations, and writes the derivative of each. */
  void forward(float[] values, float[] derivatives, int length) {
    if (this == TANH) {
      Elementwise.tanh(values, values, 0, length);
      tanhDerivatives(values, derivatives, length);
    } else {
      Elementwise.sigmoid(values, derivatives, 0, length);
      selu(values, derivatives, length);
    }
  }

  private static void tanhDerivatives(float[] outputs, float[] derivatives, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector y = FloatVector.fromArray(FLOATS, outputs, i);
      y.mul(y).neg().add(1f).intoArray(derivatives, i);
    }
  }

  /** Expects s = sigmoid(x) in {@code derivatives}, and gets exp(x) as s / (1 - s). */
  private static void selu(float[] values, float[] derivatives, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, values, i);
      FloatVector sigmoid = FloatVector.fromArray(FLOATS, derivatives, i);
      FloatVector derivative = sigmoid.mul(SELU_SCALE_ALPHA).div(sigmoid.neg().add(1f));
      VectorMask<Float> negative = x.lt(0f);
      x.mul(SELU_SCALE).blend(derivative.sub(SELU_SCALE_ALPHA), negative).intoArray(values, i);
      FloatVector.broadcast(FLOATS, SELU_SCALE)
          .blend(derivative, negative)
          .intoArray(derivatives, i);
    }
  }
}
