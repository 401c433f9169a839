package io.trainyard.engine.extension.trees;

/**
 * The gradient and the hessian of the loss, which the next tree fits, with the shape (row, output,
 * 2). With two classes it stores only the first, because the second follows from it. It is not
 * thread-safe.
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

  /** Returns the number of outputs that are stored. */
  int outputs() {
    return stride / 2;
  }

  /** Returns the number of values for one row, one bin of a histogram, or one node. */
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

  /** Adds a range of rows to a histogram with the shape (bin, output, 2). */
  void addByBin(int[] rows, int from, int to, BinnedColumn column, double[] histogram) {
    if (stride == 2) {
      addPairsByBin(rows, from, to, column, histogram);
      return;
    }
    for (int i = from; i < to; i++) {
      addRow(rows[i], histogram, column.binOf(rows[i]) * stride);
    }
  }

  /** Handles the usual case of one stored output. This is the innermost loop of the training. */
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
