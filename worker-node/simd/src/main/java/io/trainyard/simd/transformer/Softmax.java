package io.trainyard.simd.transformer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * The softmax of each column of a matrix. In this direction, each lane of a vector holds a sum of
 * its own. For a column x and its probabilities p:
 *
 * <pre>
 * p     = exp(scale * (x - max(x))) / the sum of these exponentials
 * gradX = scale * p * (gradP - sum(p * gradP))
 * </pre>
 */
final class Softmax {
  /** Smaller exponents change no sum, and would lead to slow subnormal numbers. */
  private static final float MIN_EXPONENT = -24;

  /** exp(x) is computed as exp(x / 32)³², because a short Taylor series suffices for x / 32. */
  private static final float POWER = 32;

  private Softmax() {}

  /** Replaces the scores with their probabilities. */
  static void forward(Matrix scores, int rows, int columns, float scale) {
    float[] max = Arrays.copyOf(scores.row(0), Matrix.roundUp(columns, LANES));
    float[] sums = new float[max.length];
    for (int row = 1; row < rows; row++) {
      updateMax(max, scores.row(row));
    }
    for (int row = 0; row < rows; row++) {
      exponentiate(scores.row(row), max, scale / POWER, sums);
    }
    for (int i = 0; i < columns; i++) {
      sums[i] = 1 / sums[i];
    }
    for (int row = 0; row < rows; row++) {
      Elementwise.multiply(sums, scores.row(row), columns);
    }
  }

  /** Turns the gradient of the probabilities into that of the scores, in place. */
  static void backward(Matrix probabilities, Matrix gradient, int rows, int columns, float scale) {
    float[] weightedSums = new float[Matrix.roundUp(columns, LANES)];
    for (int row = 0; row < rows; row++) {
      Elementwise.multiplyAdd(
          probabilities.row(row), gradient.row(row), weightedSums, weightedSums, columns);
    }
    for (int row = 0; row < rows; row++) {
      backwardRow(gradient.row(row), weightedSums, probabilities.row(row), scale);
    }
  }

  private static void updateMax(float[] max, float[] scores) {
    for (int i = 0; i < max.length; i += LANES) {
      FloatVector current = FloatVector.fromArray(FLOATS, max, i);
      FloatVector score = FloatVector.fromArray(FLOATS, scores, i);
      current.blend(score, current.lt(score)).intoArray(max, i);
    }
  }

  private static void exponentiate(float[] scores, float[] max, float scale, float[] sums) {
    for (int i = 0; i < max.length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, scores, i);
      x = x.sub(FloatVector.fromArray(FLOATS, max, i)).mul(scale);
      x = x.blend(MIN_EXPONENT / POWER, x.lt(MIN_EXPONENT / POWER));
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

  private static void backwardRow(
      float[] gradient, float[] weightedSums, float[] probabilities, float scale) {
    for (int i = 0; i < weightedSums.length; i += LANES) {
      FloatVector weightedSum = FloatVector.fromArray(FLOATS, weightedSums, i);
      FloatVector probability = FloatVector.fromArray(FLOATS, probabilities, i).mul(scale);
      FloatVector.fromArray(FLOATS, gradient, i)
          .sub(weightedSum)
          .mul(probability)
          .intoArray(gradient, i);
    }
  }
}
