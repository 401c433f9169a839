package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ItemPosition;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Turns held-out answers into an estimate, whose confidence interval is that of their effective
 * sample size.
 *
 * @param groupOf the same number for the items of one cluster, which are not independent
 */
record ConfidenceIntervalEstimator(Function<ItemPosition, Integer> groupOf, Scorer scorer) {
  /**
   * The variance inflation of cross-validation (Nadeau and Bengio, 2003): each fold's network
   * learned the items of the others, so the answers count as so many times fewer items.
   */
  static final double FOLD_DEPENDENCE = 1.5;

  /** From the answers of the model itself; needs at least one. */
  Estimate ofTestItems(List<ScoredPrediction> predictions) {
    return scorer.estimate(predictions, effectiveSampleSize(predictions));
  }

  /**
   * From the answers of single networks, whose mean is the model.
   *
   * @param ensembleGain see {@link EnsembleGain}; it moves the good end of the interval twice, because the
   *     epochs of the model are also chosen with more items than those of its held-out answers
   */
  Estimate ofFolds(List<ScoredPrediction> predictions, double ensembleGain) {
    Estimate single = scorer.estimate(predictions, effectiveSampleSize(predictions) / FOLD_DEPENDENCE);
    boolean isFraction = single.score().metric().isShare();
    return new Estimate(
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
   * The effective sample size: the items divided by Kish's design effect, which is the
   * cluster-robust variance of the mean error over that of independent items. Half a bad group is
   * added as a pseudo-count, because a few groups without errors say little about the next one.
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
    double itemSumOfSquares = predictions.stream().mapToDouble(prediction -> square(prediction.error() - meanError)).sum();
    double groupSumOfSquares =
        groups.stream()
            .mapToDouble(group -> square(group.size() * (SampleMean.errorOf(group).value() - meanError)))
            .sum();
    double groupSize = groups.stream().mapToDouble(group -> square(group.size())).sum() / predictions.size();
    double pseudoCount = 0.5 * scorer.squaredErrorOfMistake(meanError);
    double designEffect = (groupSumOfSquares + pseudoCount * groupSize * groupSize) / (itemSumOfSquares + pseudoCount * groupSize);
    // A small-sample correction, like Student's t: the variance of a few groups is uncertain.
    double smallSampleFactor = 1 + 4 * (1 - 1 / groupSize) / groups.size();
    return Math.min(
        predictions.size(), Math.max(predictions.size() / groupSize, predictions.size() / designEffect / smallSampleFactor));
  }

  /**
   * As many answers as count as independent, spread over the groups, for tests that know no groups.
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
