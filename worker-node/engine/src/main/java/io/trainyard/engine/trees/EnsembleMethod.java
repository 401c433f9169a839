package io.trainyard.engine.trees;

import java.util.function.IntPredicate;

/** What the trees of one {@link TreeKind} fit. For one thread. */
sealed interface EnsembleMethod permits GradientBoosting, RandomForest {
  /** The sums before the first tree. */
  float[] initialScores();

  /** Whether the sums go through a softmax. */
  boolean hasSoftmax();

  /** Sets the gradients for the next tree, and returns the rows that it may use. */
  IntPredicate prepareTree(GradientsAndHessians gradients);

  /** The value of a leaf from the sums of its rows: a step of Newton's method. */
  default double leafValue(double gradient, double hessian, TreeHyperparameters.Growth growth) {
    return -growth.learningRate() * gradient / (hessian + growth.lambdaL2());
  }

  /** Follows each tree, once its leaves have their values. */
  default void add(TreeNode root, BinnedColumn[] columns) {}

  /** The value of the second of two classes in a leaf. */
  float secondClassValue(float firstClassValue);
}
