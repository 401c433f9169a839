package io.trainyard.engine.trees;

/**
 * What the next tree fits: for each row and output, the gradient and the hessian of the loss. Of
 * two classes it keeps only the first, because the second mirrors it. For one thread.
 */
final class GradientsAndHessians {
  /** A hessian of zero would mark a bin as empty. */
  private static final float MIN_HESSIAN = 1e-16f;

  private final int stride;
  private final float[] pairs;

  GradientsAndHessians(int rows, int outputs) {
    this.stride = outputs == 2 ? 2 : 2 * outputs;
    this.pairs = new float[rows * stride];
  }

  /** The outputs that it keeps. */
  int outputs() {
    return stride / 2;
  }

  /** The numbers of a row, of a bin, and of a node. */
  int stride() {
    return stride;
  }

  void set(int row, int output, float gradient, float hessian) {
    pairs[row * stride + 2 * output] = gradient;
    pairs[row * stride + 2 * output + 1] = Math.max(MIN_HESSIAN, hessian);
  }

  double[] sum(int[] rows, int from, int to) {
    double[] sums = new double[stride];
    for (int i = from; i < to; i++) {
      addRow(rows[i], sums, 0);
    }
    return sums;
  }

  void addByBin(int[] rows, int from, int to, BinnedColumn column, double[] histogram) {
    if (stride == 2) {
      addPairsByBin(rows, from, to, column, histogram);
      return;
    }
    for (int i = from; i < to; i++) {
      addRow(rows[i], histogram, column.binOf(rows[i]) * stride);
    }
  }

  /** The usual case, and the innermost loop. */
  private void addPairsByBin(
      int[] rows, int from, int to, BinnedColumn column, double[] histogram) {
    for (int i = from; i < to; i++) {
      int row = rows[i];
      int at = 2 * column.binOf(row);
      histogram[at] += pairs[2 * row];
      histogram[at + 1] += pairs[2 * row + 1];
    }
  }

  private void addRow(int row, double[] sums, int at) {
    for (int i = 0; i < stride; i += 2) {
      sums[at + i] += pairs[row * stride + i];
      sums[at + i + 1] += pairs[row * stride + i + 1];
    }
  }
}
