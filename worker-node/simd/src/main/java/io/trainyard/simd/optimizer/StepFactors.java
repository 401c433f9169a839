package io.trainyard.simd.optimizer;

import io.trainyard.simd.optimizer.OptimizerStep.Group;

/**
 * The constants of one optimizer step, for those parameters of a {@link Group} that get weight
 * decay, or for those that do not (usually the biases). The kernels read these fields directly,
 * because the accessors of a record would be calls.
 */
public final class StepFactors {
  /**
   * The kernels set smaller gradients, moments and parameters to zero. Their products would become
   * subnormal, with which processors compute a hundred times more slowly.
   */
  static final float MIN_MAGNITUDE = 1e-16f;

  /**
   * This is {@code batchWeight / batchSize}, which turns a sum of gradients into a weighted mean.
   */
  final float gradientScale;

  /** The group's learning rate, multiplied by the bias correction. */
  final float stepSize;

  /** The coefficient of L2 regularization, or 0 without weight decay. */
  final float l2;

  /** Multiplies each parameter for decoupled weight decay (AdamW). It is 1 without weight decay. */
  final float decayFactor;

  private StepFactors(
      OptimizerStep step, Group group, double biasCorrection, int batchSize, boolean decays) {
    double learningRate = step.learningRate() * group.rateFactor();
    this.gradientScale = (float) step.batchWeight() / batchSize;
    this.stepSize = (float) (learningRate * biasCorrection);
    this.l2 = decays ? (float) step.l2() : 0;
    this.decayFactor = decays ? (float) (1 - learningRate * step.decoupledDecay()) : 1;
  }

  /** Returns the factors of each group of the step, with or without weight decay. */
  public static StepFactors[] forEachGroup(OptimizerStep step, int batchSize, boolean decays) {
    double biasCorrection = step.rule().biasCorrection(step.iteration());
    StepFactors[] factors = new StepFactors[step.groups().size()];
    for (int i = 0; i < factors.length; i++) {
      factors[i] = new StepFactors(step, step.groups().get(i), biasCorrection, batchSize, decays);
    }
    return factors;
  }
}
