package io.trainyard.engine.trees;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node of a growing tree. It is a leaf until it gets a branch. */
final class TreeNode {
  /** Its rows are this range of the tree's sample. */
  final int from;

  final int to;
  final int depth;

  /** Of its rows: for each output, the sum of the gradients and that of the hessians. */
  final double[] sums;

  @Nullable Branch branch;

  /** Of a leaf: what it adds to each output. */
  float[] values = {};

  /** Rows up to this bin of the column go to the lower node. */
  record Split(int column, int bin) {}

  record Branch(Split split, TreeNode left, TreeNode right) {}

  TreeNode(int from, int to, int depth, double[] sums) {
    this.from = from;
    this.to = to;
    this.depth = depth;
    this.sums = sums;
  }

  void forEachLeaf(Consumer<TreeNode> action) {
    if (branch == null) {
      action.accept(this);
    } else {
      branch.left.forEachLeaf(action);
      branch.right.forEachLeaf(action);
    }
  }

  TreeNode leafOf(int row, BinnedColumn[] columns) {
    TreeNode node = this;
    for (Branch next = branch; next != null; next = node.branch) {
      node = columns[next.split.column].binOf(row) <= next.split.bin ? next.left : next.right;
    }
    return node;
  }
}
