package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Turns held-out predictions into an estimate whose confidence interval is based on their effective
 * sample size.
 *
 * @param groupOf gives items that are not independent the same number
 */
record ConfidenceIntervalEstimator(Function<ItemPosition, Integer> groupOf, Scorer scorer) {
  /**
   * The variance inflation of cross-validation (Nadeau and Bengio, 2003). The folds share training
   * items, so the effective sample size of out-of-fold predictions is divided by this factor.
   */
  static final double FOLD_DEPENDENCE = 1.5;

  /** Estimates from the predictions of the model itself. It needs at least one. */
  Estimate ofTestItems(List<ScoredPrediction> predictions) {
    return scorer.estimate(predictions, effectiveSampleSize(predictions));
  }

  /**
   * Estimates the score of an ensemble from the out-of-fold predictions of its networks.
   *
   * @param ensembleGain see {@link EnsembleGain}; it moves the optimistic end of the interval
   *     twice, because the model's epochs are also chosen with more items than those of its
   *     out-of-fold predictions
   */
  Estimate ofFolds(List<ScoredPrediction> predictions, double ensembleGain) {
    Estimate single =
        scorer.estimate(predictions, effectiveSampleSize(predictions) / FOLD_DEPENDENCE);
    boolean isFraction = single.score().metric().isShare();
    return Estimate.of(
            single.metric(),
            single.value(),
            isFraction ? single.low() : single.low() * square(1 - ensembleGain),
            isFraction ? Math.min(1, single.high() + 2 * ensembleGain) : single.high(),
            single.baseline(),
            single.items(),
            single.rmse(),
            single.r2())
        .withTags(single.tags());
  }

  /**
   * Returns the number of items divided by Kish's design effect, which is the cluster-robust
   * variance of the mean error divided by its variance for independent items. Half a group of
   * mistakes is added as a pseudo-count, because a few groups without mistakes say little about the
   * next one.
   */
  double effectiveSampleSize(List<ScoredPrediction> predictions) {
    double meanError = SampleMean.errorOf(predictions).value();
    List<List<ScoredPrediction>> groups =
        List.copyOf(
            predictions.stream()
                .collect(
                    Collectors.groupingBy(
                        prediction -> groupOf.apply(prediction.position()),
                        TreeMap::new,
                        Collectors.toList()))
                .values());
    double itemSumOfSquares =
        predictions.stream()
            .mapToDouble(prediction -> square(prediction.error() - meanError))
            .sum();
    double groupSumOfSquares =
        groups.stream()
            .mapToDouble(
                group -> square(group.size() * (SampleMean.errorOf(group).value() - meanError)))
            .sum();
    double groupSize =
        groups.stream().mapToDouble(group -> square(group.size())).sum() / predictions.size();
    double pseudoCount = 0.5 * scorer.squaredErrorOfMistake(meanError);
    double designEffect =
        (groupSumOfSquares + pseudoCount * groupSize * groupSize)
            / (itemSumOfSquares + pseudoCount * groupSize);
    // As with Student's t, this allows for the uncertain variance of a few groups.
    double smallSampleFactor = 1 + 4 * (1 - 1 / groupSize) / groups.size();
    return Math.min(
        predictions.size(),
        Math.max(
            predictions.size() / groupSize, predictions.size() / designEffect / smallSampleFactor));
  }

  /**
   * Returns a sample of the effective size that is spread over the groups, for statistical tests
   * that assume independent items.
   */
  List<ScoredPrediction> thinned(List<ScoredPrediction> predictions) {
    List<ScoredPrediction> sorted =
        predictions.stream()
            .sorted(Comparator.comparing(prediction -> groupOf.apply(prediction.position())))
            .toList();
    long count = Math.round(effectiveSampleSize(predictions));
    return LongStream.range(0, count)
        .mapToObj(i -> sorted.get((int) (i * sorted.size() / count)))
        .toList();
  }

  private static double square(double value) {
    return value * value;
  }
}
