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
record ConfidenceIntervalEstimator(Function<ItemPosition, Integer> groupOf, Scorer judge) {
  /**
   * The variance inflation of cross-validation (Nadeau and Bengio, 2003): each fold's network
   * learned the items of the others, so the answers count as so many times fewer items.
   */
  static final double FOLD_DEPENDENCE = 1.5;

  /** From the answers of the model itself; needs at least one. */
  Estimate ofTestItems(List<ScoredPrediction> answers) {
    return judge.estimate(answers, effectiveSampleSize(answers));
  }

  /**
   * From the answers of single networks, whose mean is the model.
   *
   * @param gain see {@link EnsembleGain}; it moves the good end of the interval twice, because the
   *     epochs of the model are also chosen with more items than those of its held-out answers
   */
  Estimate ofFolds(List<ScoredPrediction> answers, double gain) {
    Estimate single = judge.estimate(answers, effectiveSampleSize(answers) / FOLD_DEPENDENCE);
    boolean share = single.score().metric().isShare();
    return new Estimate(
            single.metric(),
            single.value(),
            share ? single.low() : single.low() * square(1 - gain),
            share ? Math.min(1, single.high() + 2 * gain) : single.high(),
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
  double effectiveSampleSize(List<ScoredPrediction> answers) {
    double mean = SampleMean.errorOf(answers).value();
    List<List<ScoredPrediction>> groups =
        List.copyOf(
            answers.stream()
                .collect(
                    Collectors.groupingBy(
                        answer -> groupOf.apply(answer.position()),
                        TreeMap::new,
                        Collectors.toList()))
                .values());
    double ofItems = answers.stream().mapToDouble(answer -> square(answer.error() - mean)).sum();
    double ofGroups =
        groups.stream()
            .mapToDouble(group -> square(group.size() * (SampleMean.errorOf(group).value() - mean)))
            .sum();
    double size = groups.stream().mapToDouble(group -> square(group.size())).sum() / answers.size();
    double bad = 0.5 * judge.squaredErrorOfMistake(mean);
    double designEffect = (ofGroups + bad * size * size) / (ofItems + bad * size);
    // A small-sample correction, like Student's t: the variance of a few groups is uncertain.
    double caution = 1 + 4 * (1 - 1 / size) / groups.size();
    return Math.min(
        answers.size(), Math.max(answers.size() / size, answers.size() / designEffect / caution));
  }

  /**
   * As many answers as count as independent, spread over the groups, for tests that know no groups.
   */
  List<ScoredPrediction> thinned(List<ScoredPrediction> answers) {
    List<ScoredPrediction> sorted =
        answers.stream()
            .sorted(Comparator.comparing(answer -> groupOf.apply(answer.position())))
            .toList();
    long count = Math.round(effectiveSampleSize(answers));
    return LongStream.range(0, count)
        .mapToObj(at -> sorted.get((int) (at * sorted.size() / count)))
        .toList();
  }

  private static double square(double value) {
    return value * value;
  }
}
