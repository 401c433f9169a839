package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.List;

/**
 * The mean squared error. It fits the mean of the targets, which is a typical value if the targets
 * are logarithms.
 */
record SquaredErrorLoss(NumberLabel.Targets scaling) implements RegressionLoss {
  @Override
  public double encode(double value) {
    return scaling.targetOf(value);
  }

  @Override
  public double loss(double output, double target) {
    return (output - target) * (output - target);
  }

  @Override
  public double gradient(double output, double target) {
    return 2 * (output - target);
  }

  /** This is correct only for targets that are not logarithms. */
  @Override
  public double biasCorrection(List<HeldOutPrediction> heldOut) {
    return heldOut.stream()
        .mapToDouble(item -> encode(item.label()[0]) - clipOutput(item.outputs()[0]))
        .average()
        .orElse(0);
  }

  @Override
  public double baselineLoss() {
    return 1;
  }

  @Override
  public double residual(double output, double value) {
    return Math.abs(output - scaling.answerFor(value));
  }

  @Override
  public IntervalBound intervalBound(double margin) {
    return new IntervalBound(margin, 1);
  }

  @Override
  public double distance(double predicted, double value) {
    return residual(scaling.answerFor(predicted), value);
  }
}
