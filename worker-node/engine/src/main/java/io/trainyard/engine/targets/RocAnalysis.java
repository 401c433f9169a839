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
  private static final double MIN_PROPOSED_THRESHOLD = 0.001;

  /** Ascending, for the items of the first class and for those of the second. */
  private final double[] firstClassScores;

  private final double[] secondClassScores;
  private final boolean secondIsPositive;

  RocAnalysis(List<ScoredPrediction.ClassPrediction> predictions) {
    this.firstClassScores =
        predictions.stream()
            .filter(prediction -> prediction.actual() == 0)
            .mapToDouble(prediction -> 1.0 - prediction.ofActual())
            .sorted()
            .toArray();
    this.secondClassScores =
        predictions.stream()
            .filter(prediction -> prediction.actual() == 1)
            .mapToDouble(ScoredPrediction.ClassPrediction::ofActual)
            .sorted()
            .toArray();
    this.secondIsPositive = secondClassScores.length <= firstClassScores.length;
  }

  /** Null unless the model has two classes, and the answers have items of both. */
  static @Nullable ThresholdCurve curve(List<ScoredPrediction.ClassPrediction> predictions, List<String> classNames) {
    RocAnalysis roc = new RocAnalysis(predictions);
    if (classNames.size() != 2 || roc.firstClassScores.length == 0 || roc.secondClassScores.length == 0) {
      return null;
    }
    return new ThresholdCurve(
        classNames.get(roc.secondIsPositive ? 1 : 0),
        classNames.get(1),
        roc.rocAuc(),
        roc.averagePrecision(),
        roc.thresholds().mapToObj(roc::at).toList());
  }

  /** Even steps suit a slider; quantiles draw the curve where the probabilities crowd. */
  private DoubleStream thresholds() {
    DoubleStream even = IntStream.rangeClosed(0, STEPS).mapToDouble(step -> (double) step / STEPS);
    DoubleStream quantiles =
        Stream.of(firstClassScores, secondClassScores)
            .flatMapToDouble(
                sorted ->
                    IntStream.range(0, STEPS / 2)
                        .mapToDouble(step -> sorted[step * sorted.length / (STEPS / 2)]));
    return Stream.of(even, quantiles.map(RocAnalysis::rounded), DoubleStream.of(proposedThreshold()))
        .flatMapToDouble(thresholds -> thresholds)
        .sorted()
        .distinct();
  }

  /**
   * The mean probability. If the answers are calibrated, it is the share of the class, and gives
   * the best balanced accuracy. No label chooses it, so its figures are not flattered.
   */
  double proposedThreshold() {
    double mean =
        DoubleStream.concat(Arrays.stream(firstClassScores), Arrays.stream(secondClassScores))
            .average()
            .orElseThrow();
    return rounded(Math.max(MIN_PROPOSED_THRESHOLD, Math.min(1 - MIN_PROPOSED_THRESHOLD, mean)));
  }

  /** Two digits of the distance from 0 or 1, so that a user can type it: 0.045, or 0.955. */
  private static double rounded(double threshold) {
    BigDecimal distance =
        BigDecimal.valueOf(Math.min(threshold, 1 - threshold)).round(new MathContext(2));
    return (threshold < 0.5 ? distance : BigDecimal.ONE.subtract(distance)).doubleValue();
  }

  ThresholdCurve.Point at(double threshold) {
    double correctFirst = countBelow(firstClassScores, threshold);
    double correctSecond = secondClassScores.length - countBelow(secondClassScores, threshold);
    double truePositives = secondIsPositive ? correctSecond : correctFirst;
    double falsePositives =
        secondIsPositive ? firstClassScores.length - correctFirst : secondClassScores.length - correctSecond;
    return new ThresholdCurve.Point(
        threshold,
        truePositives + falsePositives == 0 ? 1 : truePositives / (truePositives + falsePositives),
        truePositives / Math.min(firstClassScores.length, secondClassScores.length),
        falsePositives / Math.max(firstClassScores.length, secondClassScores.length),
        (correctFirst + correctSecond) / (firstClassScores.length + secondClassScores.length));
  }

  /** The share of all pairs that are in the right order; a tie counts half. */
  double rocAuc() {
    return Arrays.stream(secondClassScores)
            .map(score -> (countBelow(firstClassScores, score) + countBelow(firstClassScores, Math.nextUp(score))) / 2.0)
            .sum()
        / firstClassScores.length
        / secondClassScores.length;
  }

  /** The mean precision at the threshold that just finds each positive item. */
  private double averagePrecision() {
    DoubleStream thresholds =
        secondIsPositive ? Arrays.stream(secondClassScores) : Arrays.stream(firstClassScores).map(Math::nextUp);
    return thresholds.map(threshold -> at(threshold).precision()).average().orElseThrow();
  }

  private static int countBelow(double[] sorted, double limit) {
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
