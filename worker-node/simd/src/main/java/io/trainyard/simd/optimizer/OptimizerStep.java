package io.trainyard.simd.optimizer;

import java.util.List;

/**
 * How one batch changes the parameters, in the formulas of DL4J.
 *
 * @param iteration the number of steps before this one
 * @param l2 the share of each weight that is added to its gradient
 * @param decoupledDecay the share of each weight that is subtracted from it, multiplied by the rate
 * @param groups all parameters, in their order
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

  /** A step whose batch counts in full. */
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
   * Consecutive parameters with the same rate. Each group has a state of its own, behind that of
   * the group before it. The weights of a layer are in one group, and so are its biases.
   *
   * @param end the index after its last parameter
   * @param rateFactor multiplies the learning rate
   */
  public record Group(int first, int end, double rateFactor) {}
}
