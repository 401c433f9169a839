package io.trainyard.simd.transformer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * Layer normalization of each row of a matrix (tokens, width). The weight and the bias are frozen,
 * so only the input gets a gradient.
 *
 * <pre>
 * rstd       = 1 / sqrt(variance(input) + epsilon)
 * normalized = (input - mean(input)) * rstd
 * output     = normalized * weight + bias
 *
 * g          = gradOutput * weight
 * gradInput  = (g - mean(g) - normalized * mean(g * normalized)) * rstd
 * </pre>
 */
public final class LayerNorm {
  /**
   * A row is summed in this many interleaved partial sums, whether a SIMD vector has 4, 8 or 16
   * lanes. So the order of the additions, and with it the result, is the same on all processors.
   */
  private static final int PARTS = 16;

  final int width;
  private final float[] weight;
  private final float[] bias;
  private final float[] ones;
  private final float epsilon;

  /**
   * The key of a matrix (tokens, width + 1) in the {@link Activations}. Each row has the normalized
   * values of a token, followed by its rstd.
   */
  private final Object normalizedKey = new Object();

  public LayerNorm(float[] weight, float[] bias, float epsilon) {
    if (weight.length % PARTS != 0 || bias.length != weight.length) {
      throw new IllegalArgumentException("no whole vectors in " + weight.length + " numbers");
    }
    this.width = weight.length;
    this.weight = weight;
    this.bias = bias;
    this.epsilon = epsilon;
    this.ones = new float[width];
    Arrays.fill(ones, 1);
  }

  Matrix output(Activations activations) {
    return activations.matrix(this, width);
  }

  Matrix forward(Activations activations, Tokens tokens, Matrix input) {
    Matrix normalized = activations.matrix(normalizedKey, width + 1);
    Matrix output = output(activations);
    activations.forEachRow(
        tokens, width, row -> forwardRow(input.row(row), normalized.row(row), output.row(row)));
    return output;
  }

  private void forwardRow(float[] input, float[] normalized, float[] output) {
    float mean = meanProduct(input, ones);
    addScaled(input, ones, -mean, 1, normalized);
    float variance = meanProduct(normalized, normalized);
    float rstd = (float) (1 / Math.sqrt(variance + epsilon));
    addScaled(normalized, ones, 0, rstd, normalized);
    normalized[width] = rstd;
    Elementwise.multiplyAdd(normalized, weight, bias, output, width);
  }

  /** Turns gradOutput into gradInput, in place. */
  void backward(Activations activations, Tokens tokens, Matrix gradient) {
    Matrix normalized = activations.matrix(normalizedKey, width + 1);
    activations.forEachRow(
        tokens, width, row -> backwardRow(normalized.row(row), gradient.row(row)));
  }

  private void backwardRow(float[] normalized, float[] gradient) {
    float rstd = normalized[width];
    Elementwise.multiply(weight, gradient, width);
    addScaled(gradient, ones, -meanProduct(gradient, ones), 1, gradient);
    addScaled(gradient, normalized, -meanProduct(gradient, normalized), rstd, gradient);
  }

  /** Computes {@code result = (x + alpha * y) * scale}. */
  private void addScaled(float[] x, float[] y, float alpha, float scale, float[] result) {
    for (int i = 0; i < width; i += LANES) {
      FloatVector term = FloatVector.fromArray(FLOATS, y, i).mul(alpha);
      FloatVector.fromArray(FLOATS, x, i).add(term).mul(scale).intoArray(result, i);
    }
  }

  private float meanProduct(float[] x, float[] y) {
    float[] parts = new float[PARTS];
    for (int part = 0; part < PARTS; part += LANES) {
      sumProducts(x, y, part, parts);
    }
    float sum = 0;
    for (float part : parts) {
      sum += part;
    }
    return sum / width;
  }

  private void sumProducts(float[] x, float[] y, int part, float[] parts) {
    FloatVector sum = FloatVector.fromArray(FLOATS, parts, part);
    for (int i = part; i < width; i += PARTS) {
      sum = FloatVector.fromArray(FLOATS, x, i).fma(FloatVector.fromArray(FLOATS, y, i), sum);
    }
    sum.intoArray(parts, part);
  }
}
