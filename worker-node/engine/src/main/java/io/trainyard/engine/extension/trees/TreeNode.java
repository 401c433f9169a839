package io.trainyard.engine.extension.trees;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node of a tree that is being built. It is a leaf until it gets a branch. */
final class TreeNode {
  /** The node's rows are this range of the tree's sampled rows. */
  final int from;

  final int to;
  final int depth;

  /** The sums of the gradients and hessians of the node's rows, with the shape (output, 2). */
  final double[] sums;

  @Nullable Branch branch;

  /** What a leaf adds to the raw score of each output. */
  float[] values = {};

  /** Rows up to and including this bin of the column go to the left child. */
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
