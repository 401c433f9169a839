package io.trainyard.engine.targets;

import io.trainyard.contract.score.ThresholdCurve;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ROC and precision-recall curves and the proposed threshold of a model with two classes, from
 * the probabilities of the second one.
 */
final class RocAnalysis {

  private static final int STEPS = 100;

  /** Java would write a smaller one with an exponent. */
  private static final double MIN_PROPOSED = 0.001;

  /** Ascending, for the items of the first class and for those of the second. */
  private final double[] ofFirst;

  private final double[] ofSecond;
  private final boolean secondIsPositive;

  RocAnalysis(List<ScoredPrediction.ClassPrediction> answers) {
    this.ofFirst =
        answers.stream()
            .filter(answer -> answer.actual() == 0)
            .mapToDouble(answer -> 1.0 - answer.ofActual())
            .sorted()
            .toArray();
    this.ofSecond =
        answers.stream()
            .filter(answer -> answer.actual() == 1)
            .mapToDouble(ScoredPrediction.ClassPrediction::ofActual)
            .sorted()
            .toArray();
    this.secondIsPositive = ofSecond.length <= ofFirst.length;
  }

  /** Null unless the model has two classes, and the answers have items of both. */
  static @Nullable ThresholdCurve curve(List<ScoredPrediction.ClassPrediction> answers, List<String> names) {
    RocAnalysis all = new RocAnalysis(answers);
    if (names.size() != 2 || all.ofFirst.length == 0 || all.ofSecond.length == 0) {
      return null;
    }
    return new ThresholdCurve(
        names.get(all.secondIsPositive ? 1 : 0),
        names.get(1),
        all.rocAuc(),
        all.averagePrecision(),
        all.thresholds().mapToObj(all::at).toList());
  }

  /** Even steps suit a slider; quantiles draw the curve where the probabilities crowd. */
  private DoubleStream thresholds() {
    DoubleStream even = IntStream.rangeClosed(0, STEPS).mapToDouble(step -> (double) step / STEPS);
    DoubleStream crowded =
        Stream.of(ofFirst, ofSecond)
            .flatMapToDouble(
                sorted ->
                    IntStream.range(0, STEPS / 2)
                        .mapToDouble(step -> sorted[step * sorted.length / (STEPS / 2)]));
    return Stream.of(even, crowded.map(RocAnalysis::rounded), DoubleStream.of(proposedThreshold()))
        .flatMapToDouble(some -> some)
        .sorted()
        .distinct();
  }

  /**
   * The mean probability. If the answers are calibrated, it is the share of the class, and gives
   * the best balanced accuracy. No label chooses it, so its figures are not flattered.
   */
  double proposedThreshold() {
    double mean =
        DoubleStream.concat(Arrays.stream(ofFirst), Arrays.stream(ofSecond))
            .average()
            .orElseThrow();
    return rounded(Math.max(MIN_PROPOSED, Math.min(1 - MIN_PROPOSED, mean)));
  }

  /** Two digits of the distance from 0 or 1, so that a user can type it: 0.045, or 0.955. */
  private static double rounded(double threshold) {
    BigDecimal distance =
        BigDecimal.valueOf(Math.min(threshold, 1 - threshold)).round(new MathContext(2));
    return (threshold < 0.5 ? distance : BigDecimal.ONE.subtract(distance)).doubleValue();
  }

  ThresholdCurve.Point at(double threshold) {
    double rightFirst = below(ofFirst, threshold);
    double rightSecond = ofSecond.length - below(ofSecond, threshold);
    double found = secondIsPositive ? rightSecond : rightFirst;
    double falseAlarms =
        secondIsPositive ? ofFirst.length - rightFirst : ofSecond.length - rightSecond;
    return new ThresholdCurve.Point(
        threshold,
        found + falseAlarms == 0 ? 1 : found / (found + falseAlarms),
        found / Math.min(ofFirst.length, ofSecond.length),
        falseAlarms / Math.max(ofFirst.length, ofSecond.length),
        (rightFirst + rightSecond) / (ofFirst.length + ofSecond.length));
  }

  /** The share of all pairs that are in the right order; a tie counts half. */
  double rocAuc() {
    return Arrays.stream(ofSecond)
            .map(score -> (below(ofFirst, score) + below(ofFirst, Math.nextUp(score))) / 2.0)
            .sum()
        / ofFirst.length
        / ofSecond.length;
  }

  /** The mean precision at the threshold that just finds each positive item. */
  private double averagePrecision() {
    DoubleStream thresholds =
        secondIsPositive ? Arrays.stream(ofSecond) : Arrays.stream(ofFirst).map(Math::nextUp);
    return thresholds.map(threshold -> at(threshold).precision()).average().orElseThrow();
  }

  private static int below(double[] sorted, double limit) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < limit) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
