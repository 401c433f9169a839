package io.trainyard.simd.transformer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/** Layer normalisation with frozen weights. */
public final class LayerNorm {
  /** The lanes of the widest vectors. A sum has as many parts everywhere, and so the same bits. */
  private static final int PARTS = 16;

  final int width;
  private final float[] gain;
  private final float[] bias;
  private final float[] ones;
  private final float epsilon;
  private final Object standardised = new Object();

  public LayerNorm(float[] gain, float[] bias, float epsilon) {
    if (gain.length % PARTS != 0 || bias.length != gain.length) {
      throw new IllegalArgumentException("no whole vectors in " + gain.length + " numbers");
    }
    this.width = gain.length;
    this.gain = gain;
    this.bias = bias;
    this.epsilon = epsilon;
    this.ones = new float[width];
    Arrays.fill(ones, 1);
  }

  Matrix output(Activations memory) {
    return memory.matrix(this, width);
  }

  Matrix forward(Activations memory, Tokens tokens, Matrix input) {
    Matrix kept = memory.matrix(standardised, width + 1);
    Matrix output = output(memory);
    memory.forEachRow(
        tokens, width, row -> normalise(input.row(row), kept.row(row), output.row(row)));
    return output;
  }

  /** Keeps the standardised numbers, and behind them the factor that made them so. */
  private void normalise(float[] input, float[] kept, float[] output) {
    combine(input, ones, -meanProduct(input, ones), 1, kept);
    kept[width] = (float) (1 / Math.sqrt(meanProduct(kept, kept) + epsilon));
    combine(kept, ones, 0, kept[width], kept);
    Elementwise.multiplyAdd(kept, gain, bias, output, width);
  }

  /** Turns the error of the output into that of the input. */
  void backward(Activations memory, Tokens tokens, Matrix error) {
    Matrix kept = memory.matrix(standardised, width + 1);
    memory.forEachRow(tokens, width, row -> backward(kept.row(row), error.row(row)));
  }

  private void backward(float[] kept, float[] error) {
    Elementwise.multiply(gain, error, width);
    combine(error, ones, -meanProduct(error, ones), 1, error);
    combine(error, kept, -meanProduct(error, kept), kept[width], error);
  }

  /** Writes (x + weight y) scale. */
  private void combine(float[] x, float[] y, float weight, float scale, float[] result) {
    for (int i = 0; i < width; i += LANES) {
      FloatVector term = FloatVector.fromArray(FLOATS, y, i).mul(weight);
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
