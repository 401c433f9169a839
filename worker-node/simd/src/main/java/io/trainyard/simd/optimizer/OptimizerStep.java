package io.trainyard.simd.optimizer;

import java.util.List;

/**
 * The settings of one optimizer step.
 *
 * @param iteration the number of steps before this one
 * @param l2 the coefficient of L2 regularization: {@code gradient += l2 * weight}
 * @param decoupledDecay the weight decay of AdamW: {@code weight -= learningRate * decoupledDecay *
 *     weight}
 * @param groups cover all parameters, in their order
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

  /** Creates a step with a batch weight of 1. */
  public OptimizerStep(
      UpdateRule rule,
      double learningRate,
      long iteration,
      double l2,
      double decoupledDecay,
      List<Group> groups) {
    this(rule, learningRate, iteration, l2, decoupledDecay, groups, 1);
  }

  /**
   * A parameter group: consecutive parameters with the same learning rate. Its optimizer state
   * follows that of the group before it. The weights of a layer are in one group, and so are its
   * biases.
   *
   * @param end the index after its last parameter
   * @param rateFactor multiplies the learning rate
   */
  public record Group(int first, int end, double rateFactor) {}
}
