package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.List;

/**
 * How a number is learned: it decides whether answers are typical or expected values. Immutable.
 */
public sealed interface RegressionLoss permits SquaredErrorLoss, TweedieDeviance {
  /** An end of a range: the value of the answer plus a shift, times a factor. */
  record IntervalBound(double shift, double factor) {}

  /** Turns answers into values. */
  NumberLabel.Targets scaling();

  /** The value that is learned in place of a true one: itself, unless it is an outlier. */
  default double clipLabel(double value) {
    return Math.max(scaling().lowest(), Math.min(scaling().highest(), value));
  }

  /** A true value as {@link #loss} and {@link #gradient} take it. */
  double encode(double value);

  double loss(double output, double target);

  /** Of the loss, by the answer. */
  double gradient(double output, double target);

  /** The shift with which these answers add up to their labels, as those are learned. */
  double biasCorrection(List<HeldOutPrediction> heldOut);

  /** See {@link Target#baselineLoss}. */
  double baselineLoss();

  /** The smallest margin whose range holds a true value. */
  double residual(double output, double value);

  /** The low end for a negative margin, the high end for a positive one. */
  IntervalBound intervalBound(double margin);

  /**
   * Of a predicted value from a true one, on a scale on which small and large values scatter alike.
   */
  double distance(double predicted, double value);

  /** The nearest answer that a model can give. */
  default double clipOutput(double output) {
    return Math.max(scaling().least(), Math.min(scaling().most(), output));
  }
}
