package io.trainyard.engine.extension.trees;

import java.util.function.IntPredicate;

/**
 * What differs between gradient boosting and a random forest while their trees are built. It is not
 * thread-safe.
 */
sealed interface EnsembleMethod permits GradientBoosting, RandomForest {
  /** Returns the raw scores before the first tree. */
  float[] initialScores();

  /** Returns whether the raw scores are logits that go through a softmax. */
  boolean hasSoftmax();

  /** Sets the gradients and hessians for the next tree, and returns which rows it may use. */
  IntPredicate prepareTree(GradientsAndHessians gradients);

  /** Returns the value of a leaf, a Newton step, from the sums of its gradients and hessians. */
  default double leafValue(double gradient, double hessian, TreeHyperparameters.Growth growth) {
    return -growth.learningRate() * gradient / (hessian + growth.lambdaL2());
  }

  /** Is called after each tree, once its leaves have their values. */
  default void add(TreeNode root, BinnedColumn[] columns) {}

  /**
   * Returns a leaf's value for the second of two classes, which follows from that for the first.
   */
  float secondClassValue(float firstClassValue);
}
