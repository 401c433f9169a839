package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * ReLU, fused with the bias of a dense layer: {@code y = max(floor, x + bias)}. A floor of 0 gives
 * the ReLU, and one of negative infinity gives no activation. NaN stays NaN. All methods work on
 * whole vectors, so arrays need padding.
 */
public final class Relu {
  private Relu() {}

  /** Computes a plain ReLU. The two arrays may be the same. */
  public static void forward(float[] input, float[] output, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, input, i);
      value.blend(0f, value.lt(0f)).intoArray(output, i);
    }
  }

  /** Computes one unit for all items, which share its bias. */
  static void forwardUnit(float[] values, int length, float bias, float floor) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, values, i).add(bias);
      value.blend(floor, value.lt(floor)).intoArray(values, i);
    }
  }

  /** Computes a range of units for one item. */
  static void forwardItem(float[] values, float[] biases, int from, int to, float floor) {
    for (int i = from; i < to; i += LANES) {
      FloatVector bias = FloatVector.fromArray(FLOATS, biases, i);
      FloatVector value = FloatVector.fromArray(FLOATS, values, i).add(bias);
      value.blend(floor, value.lt(floor)).intoArray(values, i);
    }
  }

  /** Sets the gradient to zero where the output was zero. */
  public static void backward(float[] output, float[] gradient, int from, int to) {
    for (int i = from; i < to; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, output, i);
      FloatVector.fromArray(FLOATS, gradient, i).blend(0f, value.eq(0f)).intoArray(gradient, i);
    }
  }
}
