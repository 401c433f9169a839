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
 * Computes the ROC curve, the precision-recall curve and a proposed threshold of a binary
 * classifier. The score of an item is its probability of the second class, and the smaller class
 * counts as positive.
 */
final class RocAnalysis {

  private static final int STEPS = 100;

  /** Java would print a smaller threshold with an exponent. */
  private static final double MIN_PROPOSED_THRESHOLD = 0.001;

  /** The scores of the items of each class, in ascending order. */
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

  /** Returns null unless the model has two classes and both occur among the labels. */
  static @Nullable ThresholdCurve curve(
      List<ScoredPrediction.ClassPrediction> predictions, List<String> classNames) {
    RocAnalysis roc = new RocAnalysis(predictions);
    if (classNames.size() != 2
        || roc.firstClassScores.length == 0
        || roc.secondClassScores.length == 0) {
      return null;
    }
    return new ThresholdCurve(
        classNames.get(roc.secondIsPositive ? 1 : 0),
        classNames.get(1),
        roc.rocAuc(),
        roc.averagePrecision(),
        roc.thresholds().mapToObj(roc::at).toList());
  }

  /**
   * Combines even steps, which suit a slider, with quantiles, which add detail where scores are
   * dense.
   */
  private DoubleStream thresholds() {
    DoubleStream even = IntStream.rangeClosed(0, STEPS).mapToDouble(step -> (double) step / STEPS);
    DoubleStream quantiles =
        Stream.of(firstClassScores, secondClassScores)
            .flatMapToDouble(sorted ->
                IntStream.range(0, STEPS / 2)
                    .mapToDouble(step -> sorted[step * sorted.length / (STEPS / 2)]));
    return Stream.of(
            even, quantiles.map(RocAnalysis::rounded), DoubleStream.of(proposedThreshold()))
        .flatMapToDouble(thresholds -> thresholds)
        .sorted()
        .distinct();
  }

  /**
   * Returns the mean score. For calibrated probabilities, it equals the frequency of the second
   * class and maximises the balanced accuracy. It does not depend on labels, so the metrics at this
   * threshold are unbiased.
   */
  double proposedThreshold() {
    double mean =
        DoubleStream.concat(Arrays.stream(firstClassScores), Arrays.stream(secondClassScores))
            .average()
            .orElseThrow();
    return rounded(Math.max(MIN_PROPOSED_THRESHOLD, Math.min(1 - MIN_PROPOSED_THRESHOLD, mean)));
  }

  /** Rounds the distance from 0 or 1 to two digits that a user can type, such as 0.045 or 0.955. */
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
        secondIsPositive
            ? firstClassScores.length - correctFirst
            : secondClassScores.length - correctSecond;
    return new ThresholdCurve.Point(
        threshold,
        truePositives + falsePositives == 0 ? 1 : truePositives / (truePositives + falsePositives),
        truePositives / Math.min(firstClassScores.length, secondClassScores.length),
        falsePositives / Math.max(firstClassScores.length, secondClassScores.length),
        (correctFirst + correctSecond) / (firstClassScores.length + secondClassScores.length));
  }

  /**
   * Returns the fraction of pairs of items from both classes that are ranked correctly. A tie
   * counts as half.
   */
  double rocAuc() {
    return Arrays.stream(secondClassScores)
            .map(score ->
                (countBelow(firstClassScores, score)
                        + countBelow(firstClassScores, Math.nextUp(score)))
                    / 2.0)
            .sum()
        / firstClassScores.length
        / secondClassScores.length;
  }

  /** Averages the precision at the highest threshold that still finds each positive item. */
  private double averagePrecision() {
    DoubleStream thresholds =
        secondIsPositive
            ? Arrays.stream(secondClassScores)
            : Arrays.stream(firstClassScores).map(Math::nextUp);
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
