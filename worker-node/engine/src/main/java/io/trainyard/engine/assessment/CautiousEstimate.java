package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutAnswer;
import io.trainyard.engine.targets.Judge;
import io.trainyard.engine.targets.JudgedAnswer;
import io.trainyard.engine.targets.Mean;
import io.trainyard.engine.targets.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Keeps changes to a dataset from raising a verdict by themselves. Nothing tells whether a change
 * followed a model's answer, so each is treated as if it had.
 *
 * @param sizes the number of items of a split
 * @param answers those on which the estimate rests
 * @param apart whether no network has learned any of their items
 */
record CautiousEstimate(
    Judge judge,
    Function<List<JudgedAnswer>, Estimate> estimator,
    ToIntFunction<Position> positions,
    ToLongFunction<Split> sizes,
    List<HeldOutAnswer> answers,
    boolean apart) {
  /** So many answers are tried to find one that contradicts a label. */
  private static final int MAX_TRIED_ANSWERS = 200;

  Estimate of(DataChanges changes) {
    List<JudgedAnswer> all = judged(answers);
    Estimate newest = estimator.apply(all);
    List<HeldOutAnswer> first =
        answers.stream().filter(answer -> !isAdded(answer, changes)).toList();
    Estimate earlier = changes.earlier();
    if (first.isEmpty()) {
      return earlier == null ? newest : newest.limitedTo(earlier);
    }
    List<JudgedAnswer> kept = byFirstLabels(first, changes);
    Estimate floor = estimator.apply(withLeftOut(kept, first, changes));
    if (earlier == null || isBeyondOwnAnswers(floor, earlier, first, changes)) {
      return newest.limitedTo(floor);
    }
    Estimate own = estimator.apply(kept);
    return newest.limitedTo(gain(own, earlier) > 0 ? earlier : own);
  }

  /**
   * A model that suggested a label had learned the other items, so the label betrays theirs to the
   * folds that hold them out. That gains about as much again as the changes themselves, and without
   * a bound if it has labelled new items.
   */
  private boolean isBeyondOwnAnswers(
      Estimate floor, Estimate earlier, List<HeldOutAnswer> first, DataChanges changes) {
    if (apart) {
      return gain(floor, earlier) > 0;
    }
    List<HeldOutAnswer> added =
        answers.stream().filter(answer -> isAdded(answer, changes)).toList();
    return gain(floor, earlier) > Math.max(0, gain(estimator.apply(judged(first)), floor))
        && !looksSelfLabelled(errors(added), errors(first));
  }

  /** Whether added items are clearly easier than the others, as are those that a model labelled. */
  static boolean looksSelfLabelled(double[] errorsOfAdded, double[] errorsOfOthers) {
    return errorsOfAdded.length > 1
        && errorsOfOthers.length > 1
        && Mean.of(Arrays.stream(errorsOfOthers))
            .minus(Mean.of(Arrays.stream(errorsOfAdded)))
            .isClearlyPositive();
  }

  private List<JudgedAnswer> byFirstLabels(List<HeldOutAnswer> first, DataChanges changes) {
    List<JudgedAnswer> judged = new ArrayList<>();
    for (HeldOutAnswer answer : first) {
      double[] label =
          changes
              .firstLabels()
              .getOrDefault(positions.applyAsInt(answer.position()), answer.label());
      judged.add(label.length == 0 ? mistake(first, judged.size(), label) : judge(answer, label));
    }
    return judged;
  }

  /** A left-out item counts as a mistake, and as no smaller one than the worst that remain. */
  private List<JudgedAnswer> withLeftOut(
      List<JudgedAnswer> kept, List<HeldOutAnswer> first, DataChanges changes) {
    List<JudgedAnswer> worst =
        kept.stream().sorted(Comparator.comparingDouble(JudgedAnswer::error).reversed()).toList();
    List<JudgedAnswer> all = new ArrayList<>(kept);
    for (Split split : Split.values()) {
      List<double[]> labels = changes.leftOut().getOrDefault(split, List.of());
      double answered = answers.stream().filter(answer -> answer.split() == split).count();
      long count =
          (long) Math.ceil(labels.size() * answered / Math.max(1, sizes.applyAsLong(split)));
      for (double[] label : labels.stream().limit(count).toList()) {
        int turn = (all.size() - kept.size()) % kept.size();
        JudgedAnswer mistake = mistake(first, turn, label);
        all.add(mistake.error() >= worst.get(turn).error() ? mistake : worst.get(turn));
      }
    }
    return all;
  }

  /** The label beside a wrong answer. One that is unknown is taken from the item at the start. */
  private JudgedAnswer mistake(List<HeldOutAnswer> first, int start, double[] label) {
    double[] known = label.length == 0 ? first.get(start).label() : label;
    return IntStream.range(start, start + MAX_TRIED_ANSWERS)
        .mapToObj(at -> judge(first.get(at % first.size()), known))
        .filter(answer -> answer.error() > 0)
        .findFirst()
        .orElseGet(() -> judge(first.get(start), known));
  }

  private static double gain(Estimate one, Estimate other) {
    return (one.value() - other.value()) * (one.score().metric().isShare() ? 1 : -1);
  }

  private boolean isAdded(HeldOutAnswer one, DataChanges changes) {
    return changes.added().contains(positions.applyAsInt(one.position()));
  }

  private double[] errors(List<HeldOutAnswer> some) {
    return judged(some).stream().mapToDouble(JudgedAnswer::error).toArray();
  }

  private List<JudgedAnswer> judged(List<HeldOutAnswer> some) {
    return some.stream().map(answer -> judge(answer, answer.label())).toList();
  }

  private JudgedAnswer judge(HeldOutAnswer one, double[] label) {
    return judge.judge(one.position(), label, one.answer());
  }
}
