package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.List;

/**
 * The loss of a regression. It decides whether predictions are typical values (near the median) or
 * expected values (the mean). Implementations are immutable.
 *
 * <p>A <i>value</i> is in the unit of the label, an <i>output</i> is what the network computes, and
 * a <i>target</i> is a true value as the loss takes it.
 */
public sealed interface RegressionLoss permits SquaredErrorLoss, TweedieLoss {
  /** One bound of a prediction interval, which is {@code factor * valueOf(output + shift)}. */
  record IntervalBound(double shift, double factor) {}

  /** Returns the conversion between outputs and values. */
  NumberLabel.Targets scaling();

  /** Clips an outlier to the range that the network is trained on. */
  default double clipLabel(double value) {
    return Math.max(scaling().lowest(), Math.min(scaling().highest(), value));
  }

  /** Turns a true value into the target that {@link #loss} and {@link #gradient} take. */
  double encode(double value);

  double loss(double output, double target);

  /** Returns the derivative of the loss with respect to the output. */
  double gradient(double output, double target);

  /**
   * Returns the shift of the outputs that makes these predictions add up to their clipped labels.
   */
  double biasCorrection(List<HeldOutPrediction> heldOut);

  /** See {@link Target#baselineLoss}. */
  double baselineLoss();

  /**
   * Returns the nonconformity score: the smallest margin whose interval contains the true value.
   */
  double residual(double output, double value);

  /** Returns the lower bound for a negative margin, and the upper bound for a positive one. */
  IntervalBound intervalBound(double margin);

  /**
   * Returns the distance between a predicted and a true value, on a scale on which small and large
   * values have the same variance.
   */
  double distance(double predicted, double value);

  /** Clips an output to the range that a model may predict. */
  default double clipOutput(double output) {
    return Math.max(scaling().least(), Math.min(scaling().most(), output));
  }
}
