package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ItemPosition;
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
record ConservativeEstimate(
    Scorer judge,
    Function<List<ScoredPrediction>, Estimate> estimator,
    ToIntFunction<ItemPosition> positions,
    ToLongFunction<Split> sizes,
    List<HeldOutPrediction> answers,
    boolean apart) {
  /** So many answers are tried to find one that contradicts a label. */
  private static final int MAX_TRIED_ANSWERS = 200;

  Estimate of(DataChanges changes) {
    List<ScoredPrediction> all = judged(answers);
    Estimate newest = estimator.apply(all);
    List<HeldOutPrediction> first =
        answers.stream().filter(answer -> !isAdded(answer, changes)).toList();
    Estimate earlier = changes.earlier();
    if (first.isEmpty()) {
      return earlier == null ? newest : newest.limitedTo(earlier);
    }
    List<ScoredPrediction> kept = byFirstLabels(first, changes);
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
      Estimate floor, Estimate earlier, List<HeldOutPrediction> first, DataChanges changes) {
    if (apart) {
      return gain(floor, earlier) > 0;
    }
    List<HeldOutPrediction> added =
        answers.stream().filter(answer -> isAdded(answer, changes)).toList();
    return gain(floor, earlier) > Math.max(0, gain(estimator.apply(judged(first)), floor))
        && !looksSelfLabelled(errors(added), errors(first));
  }

  /** Whether added items are clearly easier than the others, as are those that a model labelled. */
  static boolean looksSelfLabelled(double[] errorsOfAdded, double[] errorsOfOthers) {
    return errorsOfAdded.length > 1
        && errorsOfOthers.length > 1
        && SampleMean.of(Arrays.stream(errorsOfOthers))
            .minus(SampleMean.of(Arrays.stream(errorsOfAdded)))
            .isSignificantlyPositive();
  }

  private List<ScoredPrediction> byFirstLabels(List<HeldOutPrediction> first, DataChanges changes) {
    List<ScoredPrediction> judged = new ArrayList<>();
    for (HeldOutPrediction answer : first) {
      double[] label =
          changes
              .firstLabels()
              .getOrDefault(positions.applyAsInt(answer.position()), answer.label());
      judged.add(label.length == 0 ? mistake(first, judged.size(), label) : judge(answer, label));
    }
    return judged;
  }

  /** A left-out item counts as a mistake, and as no smaller one than the worst that remain. */
  private List<ScoredPrediction> withLeftOut(
      List<ScoredPrediction> kept, List<HeldOutPrediction> first, DataChanges changes) {
    List<ScoredPrediction> worst =
        kept.stream().sorted(Comparator.comparingDouble(ScoredPrediction::error).reversed()).toList();
    List<ScoredPrediction> all = new ArrayList<>(kept);
    for (Split split : Split.values()) {
      List<double[]> labels = changes.leftOut().getOrDefault(split, List.of());
      double answered = answers.stream().filter(answer -> answer.split() == split).count();
      long count =
          (long) Math.ceil(labels.size() * answered / Math.max(1, sizes.applyAsLong(split)));
      for (double[] label : labels.stream().limit(count).toList()) {
        int turn = (all.size() - kept.size()) % kept.size();
        ScoredPrediction mistake = mistake(first, turn, label);
        all.add(mistake.error() >= worst.get(turn).error() ? mistake : worst.get(turn));
      }
    }
    return all;
  }

  /** The label beside a wrong answer. One that is unknown is taken from the item at the start. */
  private ScoredPrediction mistake(List<HeldOutPrediction> first, int start, double[] label) {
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

  private boolean isAdded(HeldOutPrediction one, DataChanges changes) {
    return changes.added().contains(positions.applyAsInt(one.position()));
  }

  private double[] errors(List<HeldOutPrediction> some) {
    return judged(some).stream().mapToDouble(ScoredPrediction::error).toArray();
  }

  private List<ScoredPrediction> judged(List<HeldOutPrediction> some) {
    return some.stream().map(answer -> judge(answer, answer.label())).toList();
  }

  private ScoredPrediction judge(HeldOutPrediction one, double[] label) {
    return judge.score(one.position(), label, one.outputs());
  }
}
