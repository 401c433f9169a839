package io.trainyard.engine.extension.trees;

import io.trainyard.engine.extension.trees.TreeNode.Branch;
import io.trainyard.engine.extension.trees.TreeNode.Split;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Builds one decision tree at a time, level by level, for the current gradients. It is not
 * thread-safe.
 */
final class TreeBuilder {
  private final BinnedColumn[] columns;
  private final GradientsAndHessians gradients;
  private final TreeHyperparameters.Growth growth;
  private final HistogramSplitFinder splitFinder;
  private final SplittableRandom random;
  private final int[] candidates;

  /** The sampled rows. Those of each node are adjacent and in ascending order. */
  private final int[] rowIndices;

  private final int[] rightRows;

  TreeBuilder(
      BinnedColumn[] columns,
      int rowCount,
      GradientsAndHessians gradients,
      TreeHyperparameters.Growth growth,
      SplittableRandom random) {
    this.columns = columns;
    this.gradients = gradients;
    this.growth = growth;
    this.splitFinder = new HistogramSplitFinder(columns, gradients, growth);
    this.random = random;
    this.candidates = IntStream.range(0, columns.length).toArray();
    this.rowIndices = new int[rowCount];
    this.rightRows = new int[rowCount];
  }

  /** Builds a tree on a random fraction of the usable rows, and returns its root. */
  TreeNode build(IntPredicate usable) {
    TreeNode root = node(0, sampleRows(usable), 0);
    Queue<TreeNode> open = new ArrayDeque<>(List.of(root));
    for (int leaves = 1; leaves < growth.maxLeaves() && !open.isEmpty(); ) {
      TreeNode node = open.remove();
      boolean mayGrow = node.depth < growth.maxDepth() && node.to - node.from > 1;
      Split split =
          mayGrow ? splitFinder.best(node, rowIndices, candidates, sampleColumns()) : null;
      if (split != null) {
        Branch branch = divide(node, split);
        node.branch = branch;
        open.add(branch.left());
        open.add(branch.right());
        leaves++;
      }
    }
    return root;
  }

  private int sampleRows(IntPredicate usable) {
    int count = 0;
    for (int row = 0; row < rowIndices.length; row++) {
      rowIndices[count] = row;
      count += usable.test(row) && random.nextDouble() < growth.baggingFraction() ? 1 : 0;
    }
    return count;
  }

  /** Moves random columns to the front of the candidates, and returns their number. */
  private int sampleColumns() {
    int count = Math.min(candidates.length, growth.featuresPerSplit());
    for (int i = 0; i < count; i++) {
      int other = i + random.nextInt(candidates.length - i);
      int drawn = candidates[other];
      candidates[other] = candidates[i];
      candidates[i] = drawn;
    }
    return count;
  }

  private Branch divide(TreeNode node, Split split) {
    int middle = partition(node.from, node.to, columns[split.column()], split.bin());
    return new Branch(
        split, node(node.from, middle, node.depth + 1), node(middle, node.to, node.depth + 1));
  }

  /**
   * Moves the rows of the left child to the front. It has no branch, which the processor could not
   * predict.
   */
  private int partition(int from, int to, BinnedColumn column, int bin) {
    int middle = from;
    int rightCount = 0;
    for (int i = from; i < to; i++) {
      int row = rowIndices[i];
      int goesRight = (bin - column.binOf(row)) >>> 31;
      rowIndices[middle] = row;
      rightRows[rightCount] = row;
      middle += 1 - goesRight;
      rightCount += goesRight;
    }
    System.arraycopy(rightRows, 0, rowIndices, middle, rightCount);
    return middle;
  }

  private TreeNode node(int from, int to, int depth) {
    return new TreeNode(from, to, depth, gradients.sum(rowIndices, from, to));
  }
}
