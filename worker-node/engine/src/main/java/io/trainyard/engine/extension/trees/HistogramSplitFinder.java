package io.trainyard.engine.extension.trees;

import io.trainyard.engine.extension.trees.TreeNode.Split;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the split of a node that lowers the second-order approximation of the loss most (Chen and
 * Guestrin, 2016). For each column, one pass over the rows fills a histogram of gradients and
 * hessians, and one pass over its bins scores the splits. It is not thread-safe.
 */
final class HistogramSplitFinder {
  /** A smaller gain is only a rounding error. */
  private static final double MIN_GAIN = 1e-6;

  private final BinnedColumn[] columns;
  private final GradientsAndHessians gradients;
  private final TreeHyperparameters.Growth growth;
  private final int stride;
  private final double[] histogram;
  private final double[] leftSums;
  private double bestScore;

  HistogramSplitFinder(
      BinnedColumn[] columns, GradientsAndHessians gradients, TreeHyperparameters.Growth growth) {
    this.columns = columns;
    this.gradients = gradients;
    this.growth = growth;
    this.stride = gradients.stride();
    this.histogram = new double[growth.maxBins() * stride];
    this.leftSums = new double[stride];
  }

  /** Returns null if no split on the first {@code count} candidate columns lowers the loss. */
  @Nullable Split best(TreeNode node, int[] rows, int[] candidates, int count) {
    bestScore = MIN_GAIN;
    for (int i = 0; i < stride; i += 2) {
      bestScore += score(node.sums[i], node.sums[i + 1]);
    }
    Split best = null;
    for (int i = 0; i < count; i++) {
      BinnedColumn column = columns[candidates[i]];
      gradients.addByBin(rows, node.from, node.to, column, histogram);
      int bin = betterBin(column.binCount(), node.sums);
      best = bin < 0 ? best : new Split(candidates[i], bin);
    }
    return best;
  }

  /**
   * Returns the bin of a split that beats the best one so far, or -1. It also clears the histogram.
   */
  private int betterBin(int bins, double[] nodeSums) {
    Arrays.fill(leftSums, 0);
    int better = -1;
    for (int bin = 0, previous = -1; bin < bins; bin++) {
      if (histogram[bin * stride + 1] != 0) {
        if (previous >= 0 && isBest(nodeSums)) {
          // The split lies in the middle of the bins that are empty in this node.
          better = (previous + bin - 1) / 2;
        }
        moveBinToLeft(bin * stride);
        previous = bin;
      }
    }
    return better;
  }

  private void moveBinToLeft(int offset) {
    for (int i = 0; i < stride; i += 2) {
      leftSums[i] += histogram[offset + i];
      leftSums[i + 1] += histogram[offset + i + 1];
      histogram[offset + i] = 0;
      histogram[offset + i + 1] = 0;
    }
  }

  private boolean isBest(double[] nodeSums) {
    double score = 0;
    double leftHessianSum = 0;
    double rightHessianSum = 0;
    for (int i = 0; i < stride; i += 2) {
      double rightHessian = nodeSums[i + 1] - leftSums[i + 1];
      score += score(leftSums[i], leftSums[i + 1]) + score(nodeSums[i] - leftSums[i], rightHessian);
      leftHessianSum += leftSums[i + 1];
      rightHessianSum += rightHessian;
    }
    double minHessianSum = growth.minSumHessian() * stride / 2;
    boolean best =
        score > bestScore && leftHessianSum >= minHessianSum && rightHessianSum >= minHessianSum;
    bestScore = best ? score : bestScore;
    return best;
  }

  private double score(double gradient, double hessian) {
    return gradient * gradient / (hessian + growth.lambdaL2());
  }
}
