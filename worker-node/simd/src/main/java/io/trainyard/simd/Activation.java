package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/** The activation functions, with DL4J's formulas. They keep NaN. */
public enum Activation {
  /** Computes {@code max(0, x)}. Most layers can also apply it themselves, which is faster. */
  RELU,

  /** Computes {@code x * sigmoid(1.702 x)}, the approximation of Hendrycks and Gimpel (2016). */
  GELU,

  /** Computes {@code y = tanh(x)}, whose derivative is {@code 1 - y²}. */
  TANH,

  /** Computes {@code y = 1 / (1 + exp(-x))}, whose derivative is {@code y (1 - y)}. */
  SIGMOID,

  /**
   * Computes {@code scale * x} for positive x, and {@code scale * alpha * (exp(x) - 1)} otherwise.
   */
  SELU;

  public static final float GELU_SLOPE = 1.702f;
  private static final float SELU_SCALE = 1.050701f;
  private static final float SELU_SCALE_ALPHA = SELU_SCALE * 1.6732632f;

  /** Writes the activations, and the derivative of each. */
  void forward(float[] input, float[] output, float[] derivatives, int length) {
    switch (this) {
      case RELU -> relu(input, output, derivatives, length);
      case GELU -> gelu(input, output, derivatives, length);
      case TANH -> tanh(input, output, derivatives, length);
      case SIGMOID -> sigmoid(input, output, derivatives, length);
      case SELU -> selu(input, output, derivatives, length);
    }
  }

  private static void relu(float[] input, float[] output, float[] derivatives, int length) {
    Relu.forward(input, output, length);
    Arrays.fill(derivatives, 1);
    Relu.backward(output, derivatives, 0, length);
  }

  private static void gelu(float[] input, float[] output, float[] derivatives, int length) {
    Elementwise.sigmoid(input, GELU_SLOPE, derivatives, length);
    for (int i = 0; i < length; i += LANES) {
      FloatVector sigmoid = FloatVector.fromArray(FLOATS, derivatives, i);
      FloatVector y = FloatVector.fromArray(FLOATS, input, i).mul(sigmoid);
      y.intoArray(output, i);
      y.mul(GELU_SLOPE).fma(sigmoid.neg().add(1f), sigmoid).intoArray(derivatives, i);
    }
  }

  private static void tanh(float[] input, float[] output, float[] derivatives, int length) {
    Elementwise.tanh(input, output, 0, length);
    for (int i = 0; i < length; i += LANES) {
      FloatVector y = FloatVector.fromArray(FLOATS, output, i);
      y.mul(y).neg().add(1f).intoArray(derivatives, i);
    }
  }

  private static void sigmoid(float[] input, float[] output, float[] derivatives, int length) {
    Elementwise.sigmoid(input, output, 0, length);
    for (int i = 0; i < length; i += LANES) {
      FloatVector y = FloatVector.fromArray(FLOATS, output, i);
      y.mul(y.neg().add(1f)).intoArray(derivatives, i);
    }
  }

  /** Gets exp(x) from s = sigmoid(x), as s / (1 - s). */
  private static void selu(float[] input, float[] output, float[] derivatives, int length) {
    Elementwise.sigmoid(input, derivatives, 0, length);
    for (int i = 0; i < length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, input, i);
      FloatVector sigmoid = FloatVector.fromArray(FLOATS, derivatives, i);
      FloatVector derivative = sigmoid.mul(SELU_SCALE_ALPHA).div(sigmoid.neg().add(1f));
      VectorMask<Float> negative = x.lt(0f);
      x.mul(SELU_SCALE).blend(derivative.sub(SELU_SCALE_ALPHA), negative).intoArray(output, i);
      FloatVector.broadcast(FLOATS, SELU_SCALE)
          .blend(derivative, negative)
          .intoArray(derivatives, i);
    }
  }
}
