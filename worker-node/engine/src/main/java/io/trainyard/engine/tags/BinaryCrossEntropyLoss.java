package io.trainyard.engine.tags;

/** The loss of one sigmoid output against a label of 0 or 1. */
final class BinaryCrossEntropyLoss {
  /** As in DL4J, this keeps the loss finite. */
  private static final double MIN_PROBABILITY = 1e-5;

  /** Smaller gradients change nothing, and their products would be slow subnormal floats. */
  private static final float MIN_GRADIENT = 1e-12f;

  private BinaryCrossEntropyLoss() {}

  static double loss(double label, float probability) {
    return -StrictMath.log(Math.max(label > 0 ? probability : 1 - probability, MIN_PROBABILITY));
  }

  /** Returns the weighted gradient of the loss with respect to the logit. */
  static float gradient(double label, float probability, float weight) {
    float gradient = probability - (float) label;
    return Math.abs(gradient) < MIN_GRADIENT ? 0 : weight * gradient;
  }
}
