package io.trainyard.simd.optimizer;

/** The formula of an optimizer. Each rule has a state of one or two floats for each parameter. */
public sealed interface UpdateRule permits Adam, Sgd {
  /**
   * Returns the factor of the learning rate that makes up for a state which starts at zero.
   *
   * @param iteration the number of steps before this one
   */
  double biasCorrection(long iteration);

  /**
   * Changes consecutive parameters and their state in place. It reads and writes whole vectors.
   *
   * @param gradients the gradients from index {@code from} on, summed over the batch
   * @param length the number of parameters, at least 1
   */
  void update(StepFactors factors, float[] gradients, int from, ParameterArrays at, int length);
}
