package io.trainyard.engine.trees;

import java.util.Arrays;

/** Collects grown trees in the format of {@link TreeEnsemble}. */
final class TreeEnsembleWriter {
  private final FeatureMatrix rows;
  private final BinnedColumn[] columns;
  private final int outputs;
  private float[] start;
  private float[] numbers = new float[1024];
  private int length;

  /**
   * @param start the sums before the first tree
   */
  TreeEnsembleWriter(FeatureMatrix rows, BinnedColumn[] columns, float[] start, boolean softmax) {
    this.rows = rows;
    this.columns = columns;
    this.outputs = start.length;
    this.start = start;
    append(0, softmax ? 1 : 0, rows.encodings().size());
    rows.encodings().forEach(mean -> append(mean.numbers()));
  }

  void add(TreeNode root) {
    int head = length;
    append(0);
    addNode(root);
    numbers[head] = length - head - 1;
    start = new float[outputs];
  }

  private void addNode(TreeNode node) {
    TreeNode.Branch branch = node.branch;
    if (branch == null) {
      append(TreeEnsemble.LEAF);
      for (int output = 0; output < outputs; output++) {
        append(start[output] + node.values[output]);
      }
      return;
    }
    int at = length;
    int column = branch.split().column();
    append(rows.inputOf(column), columns[column].thresholdAfter(branch.split().bin()), 0);
    addNode(branch.lower());
    numbers[at + 2] = length - at;
    addNode(branch.higher());
  }

  private void append(float... more) {
    if (length + more.length > numbers.length) {
      numbers = Arrays.copyOf(numbers, 2 * (length + more.length));
    }
    System.arraycopy(more, 0, numbers, length, more.length);
    length += more.length;
  }

  TreeEnsemble build(int inputs) {
    return new TreeEnsemble(Arrays.copyOf(numbers, length), inputs, outputs);
  }
}
