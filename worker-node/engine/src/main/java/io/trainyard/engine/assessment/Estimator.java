package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.engine.targets.JudgedAnswer;
import io.trainyard.engine.targets.Mean;
import io.trainyard.engine.targets.Position;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Turns held-out answers into an estimate.
 *
 * @param groupOf the same number for items that are not independent
 * @param median of the training labels; unused for classes
 */
record Estimator(Function<Position, Integer> groupOf, double median) {

  /**
   * The answers of folds are not independent: each fold's network learned the items of the others.
   * They count as so many times fewer items.
   */
  private static final double FOLD_DEPENDENCE = 1.5;

  /** From the answers of the model itself; needs at least one. */
  Estimate ofTestItems(List<JudgedAnswer> answers) {
    return of(answers, independentItems(answers));
  }

  /**
   * From the answers of single networks, whose mean is the model.
   *
   * @param gain see {@link AveragingGain}; it moves the good end of the interval twice, because the
   *     epochs of the model are also chosen with more items than those of its held-out answers
   */
  Estimate ofFolds(List<JudgedAnswer> answers, double gain) {
    Estimate single = of(answers, independentItems(answers) / FOLD_DEPENDENCE);
    boolean share = single.score().metric().isShare();
    return new Estimate(
        single.metric(),
        single.value(),
        share ? single.low() : single.low() * square(1 - gain),
        share ? Math.min(1, single.high() + 2 * gain) : single.high(),
        single.baseline(),
        single.items(),
        single.rmse(),
        single.r2());
  }

  private Estimate of(List<JudgedAnswer> answers, double independentItems) {
    List<JudgedAnswer.OfNumber> numbers = JudgedAnswer.only(JudgedAnswer.OfNumber.class, answers);
    if (!numbers.isEmpty()) {
      return Estimate.ofErrors(errors(numbers), independentItems);
    }
    List<JudgedAnswer.OfClass> classes = JudgedAnswer.only(JudgedAnswer.OfClass.class, answers);
    double right = classes.stream().filter(answer -> answer.error() == 0).count();
    double largestClass =
        Collections.max(
            classes.stream()
                .collect(Collectors.groupingBy(JudgedAnswer.OfClass::actual, Collectors.counting()))
                .values());
    return Estimate.ofAccuracy(
        right / answers.size(), largestClass / answers.size(), answers.size(), independentItems);
  }

  private NumberErrors errors(List<JudgedAnswer.OfNumber> answers) {
    double mean = average(answers, JudgedAnswer.OfNumber::actual);
    double variance = average(answers, answer -> square(answer.actual() - mean));
    double squared = average(answers, answer -> square(answer.error()));
    boolean varies =
        answers.stream().anyMatch(answer -> answer.actual() != answers.get(0).actual());
    return new NumberErrors(
        answers.size(),
        average(answers, JudgedAnswer::error),
        Math.sqrt(squared),
        varies && variance > 0 ? 1 - squared / variance : null,
        average(answers, answer -> Math.abs(answer.actual() - median)),
        List.of());
  }

  /**
   * The items, divided by the factor by which errors that come in groups add to the variance. Half
   * a bad group is imagined, because a few groups without errors say little about the next one.
   */
  double independentItems(List<JudgedAnswer> answers) {
    double mean = Mean.errorOf(answers).value();
    List<List<JudgedAnswer>> groups =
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
            .mapToDouble(group -> square(group.size() * (Mean.errorOf(group).value() - mean)))
            .sum();
    double size = groups.stream().mapToDouble(group -> square(group.size())).sum() / answers.size();
    double bad =
        answers.get(0) instanceof JudgedAnswer.OfClass || mean == 0 ? 0.5 : 0.5 * mean * mean;
    double factor = (ofGroups + bad * size * size) / (ofItems + bad * size);
    // The variance of a few groups is itself uncertain.
    double caution = 1 + 4 * (1 - 1 / size) / groups.size();
    return Math.min(
        answers.size(), Math.max(answers.size() / size, answers.size() / factor / caution));
  }

  private static double average(
      List<JudgedAnswer.OfNumber> answers, ToDoubleFunction<JudgedAnswer.OfNumber> value) {
    return answers.stream().mapToDouble(value).average().orElseThrow();
  }

  private static double square(double value) {
    return value * value;
  }
}
