package io.trainyard.simd.transformer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/** The softmax of each column, so that each lane of a vector holds a sum of its own. */
final class Softmax {
  /** Smaller exponents change no sum, and would lead to slow subnormal numbers. */
  private static final float LOWEST = -24;

  /** exp(x) is this power of a short series for exp(x / 32). */
  private static final float POWER = 32;

  private Softmax() {}

  /** Replaces scores by the softmax of their multiples. */
  static void forward(Matrix scores, int rows, int columns, float scale) {
    float[] largest = Arrays.copyOf(scores.row(0), Matrix.roundUp(columns, LANES));
    float[] sums = new float[largest.length];
    for (int row = 1; row < rows; row++) {
      raise(largest, scores.row(row));
    }
    for (int row = 0; row < rows; row++) {
      exponentiate(scores.row(row), largest, scale / POWER, sums);
    }
    for (int i = 0; i < columns; i++) {
      sums[i] = 1 / sums[i];
    }
    for (int row = 0; row < rows; row++) {
      Elementwise.multiply(sums, scores.row(row), columns);
    }
  }

  /** Turns the errors of the shares into those of the scores. */
  static void backward(Matrix shares, Matrix errors, int rows, int columns, float scale) {
    float[] means = new float[Matrix.roundUp(columns, LANES)];
    for (int row = 0; row < rows; row++) {
      Elementwise.multiplyAdd(shares.row(row), errors.row(row), means, means, columns);
    }
    for (int row = 0; row < rows; row++) {
      centre(errors.row(row), means, shares.row(row), scale);
    }
  }

  private static void raise(float[] largest, float[] scores) {
    for (int i = 0; i < largest.length; i += LANES) {
      FloatVector before = FloatVector.fromArray(FLOATS, largest, i);
      FloatVector score = FloatVector.fromArray(FLOATS, scores, i);
      before.blend(score, before.lt(score)).intoArray(largest, i);
    }
  }

  private static void exponentiate(float[] scores, float[] largest, float scale, float[] sums) {
    for (int i = 0; i < largest.length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, scores, i);
      x = x.sub(FloatVector.fromArray(FLOATS, largest, i)).mul(scale);
      x = x.blend(LOWEST / POWER, x.lt(LOWEST / POWER));
      FloatVector y = x.mul(1f / 120).add(1f / 24);
      y = y.fma(x, FloatVector.broadcast(FLOATS, 1f / 6));
      y = y.fma(x, FloatVector.broadcast(FLOATS, 0.5f));
      y = y.fma(x, FloatVector.broadcast(FLOATS, 1f));
      y = y.fma(x, FloatVector.broadcast(FLOATS, 1f));
      y = y.mul(y);
      y = y.mul(y);
      y = y.mul(y);
      y = y.mul(y);
      y = y.mul(y);
      y.intoArray(scores, i);
      y.add(FloatVector.fromArray(FLOATS, sums, i)).intoArray(sums, i);
    }
  }

  private static void centre(float[] errors, float[] means, float[] shares, float scale) {
    for (int i = 0; i < means.length; i += LANES) {
      FloatVector mean = FloatVector.fromArray(FLOATS, means, i);
      FloatVector share = FloatVector.fromArray(FLOATS, shares, i).mul(scale);
      FloatVector.fromArray(FLOATS, errors, i).sub(mean).mul(share).intoArray(errors, i);
    }
  }
}
