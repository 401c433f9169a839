package io.trainyard.engine.extension.trees;

import io.trainyard.engine.targets.Target;
import io.trainyard.engine.targets.TweedieLoss;
import java.util.function.IntPredicate;

/**
 * Gradient boosting: each tree takes a Newton step on the loss that the earlier trees have left.
 * The loss is the squared error, the Tweedie deviance or the cross-entropy.
 */
final class GradientBoosting implements EnsembleMethod {
  private final Target target;
  private final float[] targets;
  private final int outputSize;
  private final float[] initialScores;
  private final boolean balanced;
  private final boolean tweedie;

  /** The sum of all trees so far, before any softmax, with the shape (row, output). */
  private final float[] rawScores;

  GradientBoosting(FeatureMatrix matrix, Target target, boolean balanced) {
    this.target = target;
    this.targets = matrix.targets();
    this.outputSize = target.outputSize();
    this.initialScores = hasSoftmax() ? logPriors(matrix) : new float[outputSize];
    this.balanced = balanced;
    this.tweedie = target.deviance().isPresent();
    this.rawScores = new float[targets.length];
    for (int i = 0; i < rawScores.length; i++) {
      rawScores[i] = initialScores[i % outputSize];
    }
  }

  private static float[] logPriors(FeatureMatrix matrix) {
    int[] counts = matrix.classCounts();
    float[] logs = new float[counts.length];
    for (int i = 0; i < logs.length; i++) {
      logs[i] = (float) StrictMath.log((counts[i] + 0.5) / matrix.rows());
    }
    return logs;
  }

  /**
   * A balanced model drops the log priors, so it predicts as if all classes were equally frequent.
   * Class weights would instead make the trees overfit the few rare rows.
   */
  @Override
  public float[] initialScores() {
    return balanced ? new float[outputSize] : initialScores.clone();
  }

  @Override
  public boolean hasSoftmax() {
    return target.classCount() > 0;
  }

  @Override
  public IntPredicate prepareTree(GradientsAndHessians gradients) {
    float[] outputs = new float[outputSize];
    for (int row = 0; row < rawScores.length / outputSize; row++) {
      setGradients(row, outputs, gradients);
    }
    return row -> true;
  }

  /** The hessian of the cross-entropy is doubled, because all logits move at once. */
  private void setGradients(int row, float[] outputs, GradientsAndHessians gradients) {
    if (tweedie) {
      double root = TweedieLoss.sqrtMean(rawScores[row]);
      gradients.set(
          row, 0, (float) (root - targets[row] / root), (float) (root + targets[row] / root) / 2);
      return;
    }
    System.arraycopy(rawScores, row * outputSize, outputs, 0, outputSize);
    if (hasSoftmax()) {
      target.activate(outputs, 0);
    }
    for (int i = 0; i < gradients.outputs(); i++) {
      float hessian = hasSoftmax() ? 2 * outputs[i] * (1 - outputs[i]) : 1;
      gradients.set(row, i, outputs[i] - targets[row * outputSize + i], hessian);
    }
  }

  @Override
  public void add(TreeNode root, BinnedColumn[] columns) {
    for (int row = 0; row < rawScores.length / outputSize; row++) {
      float[] values = root.leafOf(row, columns).values;
      for (int i = 0; i < outputSize; i++) {
        rawScores[row * outputSize + i] += values[i];
      }
    }
  }

  @Override
  public float secondClassValue(float firstClassValue) {
    return -firstClassValue;
  }
}
