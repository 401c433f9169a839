package io.trainyard.engine.trees;

import io.trainyard.engine.targets.Target;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/** Each tree fits the squared error from 0, so a leaf is the mean of its rows' right outputs. */
final class RandomForest implements EnsembleMethod {
  /** A tiny class is repeated, or it would leave the trees hardly any rows of the others. */
  private static final int MIN_DRAWN_ROWS = 30;

  private final FeatureMatrix rows;
  private final int outputs;
  private final float shareOfTree;
  private final SplittableRandom random;

  /** How often a tree gets a row of each class, in the mean; empty for once. */
  private final float[] draws;

  private final boolean logarithmic;
  private final double shareOfZeros;

  RandomForest(
      FeatureMatrix rows, Target target, double shareOfTree, boolean balanced, SplittableRandom random) {
    this.logarithmic = target.deviance().isPresent();
    this.shareOfZeros = rows.meanOf(value -> value == 0 ? 1 : 0);
    this.rows = rows;
    this.outputs = rows.targets().length / rows.rows();
    this.shareOfTree = (float) shareOfTree;
    this.random = random;
    this.draws = balanced ? balancedDraws(rows.classCounts()) : new float[0];
  }

  /**
   * A balanced random forest (Chen, Liaw and Breiman, 2004): each tree gets about as many rows of
   * each class. Weights alone would not act, because deep trees have pure leaves.
   */
  private static float[] balancedDraws(int[] counts) {
    int smallest = Arrays.stream(counts).filter(count -> count > 0).min().orElseThrow();
    float[] draws = new float[counts.length];
    for (int i = 0; i < draws.length; i++) {
      draws[i] = (float) Math.max(MIN_DRAWN_ROWS, smallest) / Math.max(1, counts[i]);
    }
    return draws;
  }

  @Override
  public float[] initialScores() {
    return new float[outputs];
  }

  @Override
  public boolean hasSoftmax() {
    return false;
  }

  @Override
  public IntPredicate prepareTree(GradientsAndHessians gradients) {
    for (int row = 0; row < rows.rows(); row++) {
      float weight = Math.max(1, drawsOf(row));
      for (int i = 0; i < gradients.outputs(); i++) {
        gradients.set(row, i, -weight * rows.targets()[row * outputs + i], weight);
      }
    }
    return row -> random.nextDouble() < drawsOf(row);
  }

  /** A leaf of zeros has no logarithm, so each gets up to one row of the usual size. */
  @Override
  public double leafValue(double gradient, double hessian, TreeHyperparameters.Growth growth) {
    double prior = shareOfZeros + growth.lambdaL2();
    return logarithmic
        ? growth.learningRate() * StrictMath.log((prior - gradient) / (prior + hessian))
        : EnsembleMethod.super.leafValue(gradient, hessian, growth);
  }

  private float drawsOf(int row) {
    return draws.length == 0 ? 1 : draws[rows.classOf(row)];
  }

  @Override
  public float secondClassValue(float ofFirstClass) {
    return shareOfTree - ofFirstClass;
  }
}
