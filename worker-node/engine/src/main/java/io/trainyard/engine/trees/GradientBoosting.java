package io.trainyard.engine.trees;

import io.trainyard.engine.targets.Target;
import io.trainyard.engine.targets.TweedieDeviance;
import java.util.function.IntPredicate;

/**
 * Each tree fits what those before it left: of the squared error, the Tweedie deviance or the
 * cross-entropy.
 */
final class GradientBoosting implements EnsembleMethod {
  private final Target target;
  private final float[] wanted;
  private final int outputs;
  private final float[] start;
  private final boolean balanced;
  private final boolean tweedie;
  private final float[] sums;

  GradientBoosting(FeatureMatrix rows, Target target, boolean balanced) {
    this.target = target;
    this.wanted = rows.targets();
    this.outputs = target.outputSize();
    this.start = hasSoftmax() ? logShares(rows) : new float[outputs];
    this.balanced = balanced;
    this.tweedie = target.deviance().isPresent();
    this.sums = new float[wanted.length];
    for (int i = 0; i < sums.length; i++) {
      sums[i] = start[i % outputs];
    }
  }

  private static float[] logShares(FeatureMatrix rows) {
    int[] counts = rows.classCounts();
    float[] logs = new float[counts.length];
    for (int i = 0; i < logs.length; i++) {
      logs[i] = (float) StrictMath.log((counts[i] + 0.5) / rows.rows());
    }
    return logs;
  }

  /**
   * Without their start, the trees answer as if all classes were equally frequent. Weights would
   * make them memorise the few rare rows.
   */
  @Override
  public float[] initialScores() {
    return balanced ? new float[outputs] : start.clone();
  }

  @Override
  public boolean hasSoftmax() {
    return target.classCount() > 0;
  }

  @Override
  public IntPredicate prepareTree(GradientsAndHessians gradients) {
    float[] answer = new float[outputs];
    for (int row = 0; row < sums.length / outputs; row++) {
      setGradients(row, answer, gradients);
    }
    return row -> true;
  }

  /** The hessian of the softmax is doubled, because all its inputs move at once. */
  private void setGradients(int row, float[] answer, GradientsAndHessians gradients) {
    if (tweedie) {
      double root = TweedieDeviance.sqrtMean(sums[row]);
      gradients.set(
          row, 0, (float) (root - wanted[row] / root), (float) (root + wanted[row] / root) / 2);
      return;
    }
    System.arraycopy(sums, row * outputs, answer, 0, outputs);
    if (hasSoftmax()) {
      target.activate(answer, 0);
    }
    for (int i = 0; i < gradients.outputs(); i++) {
      float hessian = hasSoftmax() ? 2 * answer[i] * (1 - answer[i]) : 1;
      gradients.set(row, i, answer[i] - wanted[row * outputs + i], hessian);
    }
  }

  @Override
  public void add(TreeNode root, BinnedColumn[] columns) {
    for (int row = 0; row < sums.length / outputs; row++) {
      float[] values = root.leafOf(row, columns).values;
      for (int i = 0; i < outputs; i++) {
        sums[row * outputs + i] += values[i];
      }
    }
  }

  @Override
  public float secondClassValue(float ofFirstClass) {
    return -ofFirstClass;
  }
}
