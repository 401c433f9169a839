package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.List;

/** Learns the mean of the targets. If these are logarithms, that gives a typical value. */
record SquaredErrorLoss(NumberLabel.Targets scaling) implements RegressionLoss {
  @Override
  public double encode(double value) {
    return scaling.targetOf(value);
  }

  @Override
  public double loss(double answer, double encoded) {
    return (answer - encoded) * (answer - encoded);
  }

  @Override
  public double gradient(double answer, double encoded) {
    return 2 * (answer - encoded);
  }

  /** Only for targets that are no logarithms. */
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
  public double residual(double answer, double value) {
    return Math.abs(answer - scaling.answerFor(value));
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
