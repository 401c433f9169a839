package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.List;

/**
 * The Tweedie deviance with power 1.5 and a log link, which fits the expected value of a skewed
 * amount such as an insurance claim. The output is {@code log(expected value / unit)}. Stored
 * models depend on how {@link #of} derives the unit.
 *
 * @param unit approximately the mean of the label
 */
public record TweedieLoss(double unit, NumberLabel.Targets scaling) implements RegressionLoss {
  /** Larger outputs occur only when a training diverges, and would overflow. */
  static final double MAX_OUTPUT = 30;

  /**
   * Labels are clipped at this multiple of the highest usual value, which new rows can exceed. An
   * import warns about values beyond it.
   */
  private static final double HEADROOM = 3;

  static TweedieLoss of(NumberLabel label) {
    // Datasets do not store their mean. This estimate is exact if most labels are zero, and close
    // for log-normal ones.
    double unit = StrictMath.hypot(label.median(), label.levels().spread());
    NumberLabel.Targets standard = label.targets();
    double lowest =
        standard.lowest() > 0 ? standard.lowest() : Math.min(unit, standard.highest()) / 100;
    return new TweedieLoss(
        unit, new NumberLabel.Targets(lowest, standard.highest(), 0.0, StrictMath.log(unit), 1));
  }

  /**
   * Returns whether a label is non-negative and skewed. For other labels, the squared error fits
   * expected values well. Stored models depend on this rule.
   */
  static boolean suits(NumberLabel label) {
    return label.targets().lowest() >= 0
        && (label.targets().logOffset() != null || label.levels().spread() >= label.median());
  }

  @Override
  public double clipLabel(double value) {
    return Math.max(0, Math.min(HEADROOM * scaling.highest(), value));
  }

  @Override
  public double encode(double value) {
    return clipLabel(value) / unit;
  }

  @Override
  public double loss(double output, double target) {
    double sqrtMean = sqrtMean(output);
    double difference = Math.sqrt(target) - sqrtMean;
    return 4 * difference * difference / sqrtMean;
  }

  @Override
  public double gradient(double output, double target) {
    double sqrtMean = sqrtMean(output);
    return 2 * (sqrtMean - target / sqrtMean);
  }

  /** Returns the square root of the expected value, measured in multiples of the unit. */
  public static double sqrtMean(double output) {
    return StrictMath.exp(Math.max(-MAX_OUTPUT, Math.min(MAX_OUTPUT, output)) / 2);
  }

  /**
   * A constant prediction has a loss of up to 8, and twice that on a batch with one of very few
   * non-zero amounts.
   */
  @Override
  public double baselineLoss() {
    return 16;
  }

  /**
   * The residual is relative, so that all labels of 0 have the same one, and an interval covers
   * either all of them or none.
   */
  @Override
  public double residual(double output, double value) {
    return Math.abs(value / scaling.valueOf(output) - 1);
  }

  @Override
  public IntervalBound intervalBound(double margin) {
    return new IntervalBound(0, Math.max(0, 1 + margin));
  }

  @Override
  public double distance(double predicted, double value) {
    return Math.sqrt(loss(scaling.answerFor(predicted), Math.max(0, value) / unit));
  }

  /**
   * Corrects the total, which early stopping and averaging logarithms both lower. A pseudo-count of
   * one unit keeps the ratio finite.
   */
  @Override
  public double biasCorrection(List<HeldOutPrediction> heldOut) {
    double actual = heldOut.stream().mapToDouble(item -> encode(item.label()[0])).sum();
    double predicted =
        heldOut.stream().mapToDouble(item -> encode(scaling.valueOf(item.outputs()[0]))).sum();
    return StrictMath.log((actual + 1) / (predicted + 1));
  }
}
