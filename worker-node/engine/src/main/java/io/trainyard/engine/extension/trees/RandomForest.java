package io.trainyard.engine.extension.trees;

import io.trainyard.engine.targets.Target;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/**
 * A random forest. Each tree fits the squared error from a prediction of 0, so the value of a leaf
 * is the mean target of its rows.
 */
final class RandomForest implements EnsembleMethod {
  /**
   * A smaller class is oversampled, or the trees would get hardly any rows of the other classes.
   */
  private static final int MIN_ROWS_PER_CLASS = 30;

  private final FeatureMatrix matrix;
  private final int outputSize;
  private final float treeWeight;
  private final SplittableRandom random;

  /** How often a tree gets a row of each class on average. It is empty if every row counts once. */
  private final float[] samplingRates;

  private final boolean logLink;
  private final double zeroFraction;

  RandomForest(
      FeatureMatrix matrix,
      Target target,
      double treeWeight,
      boolean balanced,
      SplittableRandom random) {
    this.logLink = target.deviance().isPresent();
    this.zeroFraction = matrix.meanOf(value -> value == 0 ? 1 : 0);
    this.matrix = matrix;
    this.outputSize = matrix.targets().length / matrix.rows();
    this.treeWeight = (float) treeWeight;
    this.random = random;
    this.samplingRates = balanced ? balancedSamplingRates(matrix.classCounts()) : new float[0];
  }

  /**
   * Gives each tree about equally many rows of each class (Chen, Liaw and Breiman, 2004). Class
   * weights alone would have no effect, because deep trees have pure leaves.
   */
  private static float[] balancedSamplingRates(int[] counts) {
    int smallest = Arrays.stream(counts).filter(count -> count > 0).min().orElseThrow();
    float[] samplingRates = new float[counts.length];
    for (int i = 0; i < samplingRates.length; i++) {
      samplingRates[i] = (float) Math.max(MIN_ROWS_PER_CLASS, smallest) / Math.max(1, counts[i]);
    }
    return samplingRates;
  }

  @Override
  public float[] initialScores() {
    return new float[outputSize];
  }

  @Override
  public boolean hasSoftmax() {
    return false;
  }

  @Override
  public IntPredicate prepareTree(GradientsAndHessians gradients) {
    for (int row = 0; row < matrix.rows(); row++) {
      float weight = Math.max(1, samplingRate(row));
      for (int i = 0; i < gradients.outputs(); i++) {
        gradients.set(row, i, -weight * matrix.targets()[row * outputSize + i], weight);
      }
    }
    return row -> random.nextDouble() < samplingRate(row);
  }

  /**
   * With a log link, each leaf gets a prior of up to one average row, because a mean of 0 has no
   * logarithm.
   */
  @Override
  public double leafValue(double gradient, double hessian, TreeHyperparameters.Growth growth) {
    double prior = zeroFraction + growth.lambdaL2();
    return logLink
        ? growth.learningRate() * StrictMath.log((prior - gradient) / (prior + hessian))
        : EnsembleMethod.super.leafValue(gradient, hessian, growth);
  }

  private float samplingRate(int row) {
    return samplingRates.length == 0 ? 1 : samplingRates[matrix.classOf(row)];
  }

  @Override
  public float secondClassValue(float firstClassValue) {
    return treeWeight - firstClassValue;
  }
}
