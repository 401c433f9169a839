package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.List;

/**
 * Learns the expected value of an amount: the Tweedie deviance of power 1.5 with a log link. An
 * answer is the logarithm of that value in units. Stored models depend on how {@link #of} derives
 * the scale.
 *
 * @param unit about the mean of the label
 */
public record TweedieDeviance(double unit, NumberLabel.Targets scaling) implements RegressionLoss {
  /** Answers beyond it only occur in a diverging training, and would overflow. */
  static final double MAX_OUTPUT = 30;

  /**
   * New rows can exceed the highest usual value; an import warns of values beyond this many times
   * it.
   */
  private static final double HEADROOM = 3;

  static TweedieDeviance of(NumberLabel label) {
    // Datasets do not store their mean. This is exact where most are zero, and close for log-normal
    // values.
    double unit = StrictMath.hypot(label.median(), label.levels().spread());
    NumberLabel.Targets standard = label.targets();
    double lowest = standard.lowest() > 0 ? standard.lowest() : Math.min(unit, standard.highest()) / 100;
    return new TweedieDeviance(
        unit, new NumberLabel.Targets(lowest, standard.highest(), 0.0, StrictMath.log(unit), 1));
  }

  /**
   * For other labels, the squared error learns expected values well. Stored models depend on this
   * rule, too.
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

  /** The square root of the expected value in units. */
  public static double sqrtMean(double output) {
    return StrictMath.exp(Math.max(-MAX_OUTPUT, Math.min(MAX_OUTPUT, output)) / 2);
  }

  /** Guessing loses up to 8, and a batch with one of very few amounts twice that. */
  @Override
  public double baselineLoss() {
    return 16;
  }

  /** Relative, so that all zeros have the same residual, and a range has room for all or none. */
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
   * Early stopping and means of logarithms both lower the sum. One item of the usual size on each
   * side keeps it finite.
   */
  @Override
  public double biasCorrection(List<HeldOutPrediction> heldOut) {
    double actual = heldOut.stream().mapToDouble(item -> encode(item.label()[0])).sum();
    double predicted =
        heldOut.stream().mapToDouble(item -> encode(scaling.valueOf(item.outputs()[0]))).sum();
    return StrictMath.log((actual + 1) / (predicted + 1));
  }
}
