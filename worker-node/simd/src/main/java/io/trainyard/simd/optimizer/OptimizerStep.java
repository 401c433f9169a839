package io.trainyard.simd.optimizer;

import java.util.List;

/**
 * The settings of one optimizer step.
 *
 * @param iteration the number of steps before this one
 * @param l2 the coefficient of L2 regularization: {@code gradient += l2 * weight}
 * @param decoupledDecay the weight decay of AdamW: {@code weight -= learningRate * decoupledDecay *
 *     weight}
 * @param groups cover all parameters that are trained, in their order
 * @param batchWeight multiplies the mean gradient of the batch
 */
public record OptimizerStep(
    UpdateRule rule,
    double learningRate,
    long iteration,
    double l2,
    double decoupledDecay,
    List<Group> groups,
    double batchWeight) {

  /** Returns the same step for a gradient that is multiplied by the factor. */
  OptimizerStep scaled(double factor) {
    return new OptimizerStep(
        rule, learningRate, iteration, l2, decoupledDecay, groups, batchWeight * factor);
  }

  OptimizerStep withRateTimes(double factor) {
    return new OptimizerStep(
        rule, learningRate * factor, iteration, l2, decoupledDecay, groups, batchWeight);
  }

  /**
   * A parameter group: consecutive parameters with the same learning rate. Its optimizer state
   * follows that of the group before it: the first moments, and then for Adam the second moments.
   * The weights of a layer are in one group, and so are its biases.
   *
   * @param end the index after its last parameter
   * @param rateFactor multiplies the learning rate
   * @param untrainedBefore how many of the parameters before it are in no group, and have no state
   */
  public record Group(int first, int end, double rateFactor, int untrainedBefore) {

    /** Returns the group of a parameter that is trained. */
    public static Group of(int parameter, List<Group> groups) {
      return groups.stream().filter(group -> parameter < group.end).findFirst().orElseThrow();
    }

    /**
     * Returns the index of a parameter's first moment, in a state with so many moments for each.
     */
    public int firstMomentOf(int parameter, int momentCount) {
      return momentCount * (first - untrainedBefore) + parameter - first;
    }

    public int size() {
      return end - first;
    }
  }
}
