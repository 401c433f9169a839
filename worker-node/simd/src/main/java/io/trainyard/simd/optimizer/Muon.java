package io.trainyard.simd.optimizer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import jdk.incubator.vector.FloatVector;

/**
 * Muon (Jordan et al., 2024): momentum whose matrix is orthogonalized, so that a step is equally
 * long in all directions. The momentum m takes the place of Adam's first moment.
 *
 * <pre>
 * m = momentum * m + g
 * X = (g + momentum * m), divided by its Frobenius norm
 * X = a X + (b X Xᵀ + c (X Xᵀ)²) X, three times (Newton-Schulz iteration)
 * w = decayFactor * w - rateFactor * learningRate * X
 * </pre>
 *
 * <p>With a fixed norm, the decayFactor rescales the rows of w to a mean norm of 1. Not
 * thread-safe.
 */
public final class Muon {
  public static final float MOMENTUM = 0.8f;

  /**
   * With this factor, one learning rate suits Muon and the AdamW that trains the other parameters.
   */
  public static final double RATE_FACTOR = 8;

  public static final int NEWTON_SCHULZ_STEPS = 3;
  public static final float A = 3.4445f;
  public static final float B = -4.7750f;
  public static final float C = 2.0315f;

  /** It keeps a gradient of zero from being divided by zero. */
  public static final double EPSILON = 1e-7;

  /** Ranges of rows must consist of whole tiles of both heights. */
  private static final int ROW_STEP = 12;

  private final ParameterTensor tensor;
  private final Splitter splitter;
  private final Matrix weights = new Matrix();
  private final Matrix direction = new Matrix();
  private final Matrix spare = new Matrix();
  private final Matrix gram = new Matrix();
  private final Matrix polynomial = new Matrix();
  private final MatMul matMul = new MatMul();

  public Muon(ParameterTensor tensor, Splitter splitter) {
    this.tensor = tensor;
    this.splitter = splitter;
  }

  /** The gradient is the sum over the batch, at the indexes of the parameters. */
  void update(
      FloatBuffer parameters,
      FloatBuffer state,
      FloatBuffer gradient,
      OptimizerStep step,
      int batchSize) {
    int columns = tensor.columns();
    OptimizerStep.Group group = OptimizerStep.Group.of(tensor.first(), step.groups());
    int momentum = group.firstMomentOf(tensor.first(), 2);
    weights.reserve(tensor.rows(), columns);
    direction.reserve(tensor.rows(), columns);
    splitter.forEachRow(
        tensor.rows(),
        6L * columns,
        row -> {
          float[] buffer = weights.row(row);
          gradient.get(tensor.first() + row * columns, direction.row(row), 0, columns);
          state.get(momentum + row * columns, buffer, 0, columns);
          addMomentum(direction.row(row), (float) step.batchWeight() / batchSize, buffer);
          state.put(momentum + row * columns, buffer, 0, columns);
          parameters.get(tensor.first() + row * columns, buffer, 0, columns);
        });
    Matrix orthogonal = orthogonalize();
    float decayFactor =
        (float) tensor.muonDecayFactor(norm(weights), step.learningRate(), step.decoupledDecay());
    float stepSize = (float) (tensor.muonRate() * step.learningRate() * group.rateFactor());
    splitter.forEachRow(
        tensor.rows(),
        3L * columns,
        row -> {
          combine(decayFactor, weights.row(row), -stepSize, orthogonal.row(row), columns);
          parameters.put(tensor.first() + row * columns, weights.row(row), 0, columns);
        });
  }

  /** Updates the momentum, and replaces the gradient with Nesterov's direction. */
  private void addMomentum(float[] gradient, float scale, float[] momentum) {
    for (int i = 0, columns = tensor.columns(); i < columns; i += LANES) {
      FloatVector g = FloatVector.fromArray(FLOATS, gradient, i).mul(scale);
      FloatVector m = FloatVector.fromArray(FLOATS, momentum, i).mul(MOMENTUM).add(g);
      m = m.blend(0f, m.abs().lt(StepFactors.MIN_MAGNITUDE));
      m.intoArray(momentum, i);
      m.mul(MOMENTUM).add(g).intoArray(gradient, i);
    }
  }

  /** Multiplies on the side where the Gram matrix is smaller; the result is the same. */
  private Matrix orthogonalize() {
    int rows = tensor.rows();
    int columns = tensor.columns();
    float scale = (float) (1 / (norm(direction) + EPSILON));
    splitter.forEachRow(
        rows, columns, row -> combine(scale, direction.row(row), 0, direction.row(row), columns));
    if (rows <= columns) {
      return iterate(direction, spare.reserve(rows, columns), rows, columns);
    }
    Matrix wide = new Matrix().transpose(direction.whole(), rows, columns);
    return direction.transpose(
        iterate(wide, spare.reserve(columns, rows), columns, rows).whole(), columns, rows);
  }

  private Matrix iterate(Matrix start, Matrix other, int rows, int columns) {
    Matrix x = start;
    for (int step = 0; step < NEWTON_SCHULZ_STEPS; step++) {
      matMul.packTransposed(x.whole(), rows, columns, splitter);
      multiply(x, rows, (long) columns * rows, gram.reserve(rows, rows));
      matMul.pack(gram.whole(), rows, rows, splitter);
      multiply(gram, rows, (long) rows * rows, polynomial.reserve(rows, rows));
      for (int row = 0; row < rows; row++) {
        combine(C, polynomial.row(row), B, gram.row(row), rows);
        polynomial.row(row)[row] += A;
      }
      matMul.pack(x.whole(), rows, columns, splitter);
      x = step % 2 == 0 ? other : start;
      multiply(polynomial, rows, (long) rows * columns, x);
    }
    return x;
  }

  private void multiply(Matrix left, int rows, long productsPerRow, Matrix result) {
    splitter.split(
        rows,
        ROW_STEP,
        productsPerRow / Splitter.PRODUCTS_PER_COPY,
        (from, to) -> matMul.multiply(left.from(from, 0), to - from, result.from(from, 0), false));
  }

  /**
   * Each column has a sum of its own, so the result does not depend on the width of the vectors.
   */
  private double norm(Matrix matrix) {
    int columns = tensor.columns();
    float[] squares = new float[Matrix.roundUp(columns, LANES)];
    for (int row = 0; row < tensor.rows(); row++) {
      Elementwise.multiplyAdd(matrix.row(row), matrix.row(row), squares, squares, columns);
    }
    double sum = 0;
    for (int i = 0; i < columns; i++) {
      sum += squares[i];
    }
    return Math.sqrt(sum);
  }

  /** Computes {@code values = factor * values + termFactor * terms}. */
  private static void combine(
      float factor, float[] values, float termFactor, float[] terms, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector term = FloatVector.fromArray(FLOATS, terms, i).mul(termFactor);
      FloatVector.fromArray(FLOATS, values, i).mul(factor).add(term).intoArray(values, i);
    }
  }
}
