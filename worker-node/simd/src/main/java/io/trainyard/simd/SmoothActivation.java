package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/** Activations that are computed from {@link Elementwise#tanh}, and keep NaN as it does. */
public enum SmoothActivation {
  TANH,
  SELU;

  private static final float SELU_SCALE = 1.050701f;
  private static final float SELU_FLOOR = SELU_SCALE * 1.6732632f;

  /** Replaces the values by their activations, and writes the derivative of each to the slopes. */
  void forward(float[] values, float[] slopes, int length) {
    if (this == TANH) {
      Elementwise.tanh(values, values, 0, length);
      tanhSlopes(values, slopes, length);
    } else {
      Elementwise.sigmoid(values, slopes, 0, length);
      selu(values, slopes, length);
    }
  }

  private static void tanhSlopes(float[] tangents, float[] slopes, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector tangent = FloatVector.fromArray(FLOATS, tangents, i);
      tangent.mul(tangent).neg().add(1f).intoArray(slopes, i);
    }
  }

  /** The slopes arrive as the logistic function s of the values; exp(x) is s / (1 - s). */
  private static void selu(float[] values, float[] slopes, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, values, i);
      FloatVector s = FloatVector.fromArray(FLOATS, slopes, i);
      FloatVector slope = s.mul(SELU_FLOOR).div(s.neg().add(1f));
      VectorMask<Float> negative = x.lt(0f);
      x.mul(SELU_SCALE).blend(slope.sub(SELU_FLOOR), negative).intoArray(values, i);
      FloatVector.broadcast(FLOATS, SELU_SCALE).blend(slope, negative).intoArray(slopes, i);
    }
  }
}
