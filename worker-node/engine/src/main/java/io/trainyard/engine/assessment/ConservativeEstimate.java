package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Keeps edits of a dataset from raising the estimate by themselves. Trainyard cannot distinguish a
 * real correction from a copied prediction, so it treats every edit as a copy.
 *
 * @param positions gives the position of an item, counted through all splits
 * @param predictions those on which the estimate is based
 * @param neverTrainedOn whether no network was trained on any of their items
 */
record ConservativeEstimate(
    Scorer scorer,
    Function<List<ScoredPrediction>, Estimate> estimator,
    ToIntFunction<ItemPosition> positions,
    ToLongFunction<Split> splitSize,
    List<HeldOutPrediction> predictions,
    boolean neverTrainedOn) {
  /** This many predictions are tried to find one that contradicts a label. */
  private static final int MAX_TRIED_PREDICTIONS = 200;

  Estimate of(DataChanges changes) {
    List<ScoredPrediction> all = scorer.scoreAll(predictions);
    Estimate newest = estimator.apply(all);
    List<HeldOutPrediction> original =
        predictions.stream().filter(prediction -> !isAdded(prediction, changes)).toList();
    Estimate earlier = changes.earlier();
    if (original.isEmpty()) {
      return earlier == null ? newest : newest.limitedTo(earlier);
    }
    List<ScoredPrediction> kept = scoreByOriginalLabels(original, changes);
    Estimate worstCase = estimator.apply(withLeftOut(kept, original, changes));
    if (earlier == null || exceedsSelfLabellingGain(worstCase, earlier, original, changes)) {
      return newest.limitedTo(worstCase);
    }
    Estimate byOriginalLabels = estimator.apply(kept);
    return newest.limitedTo(gain(byOriginalLabels, earlier) > 0 ? earlier : byOriginalLabels);
  }

  /**
   * Returns whether the gain over the earlier model is more than copied predictions could explain.
   * A model that suggested a label was trained on the other items, so that label leaks theirs to
   * the folds that hold them out. The leak gains about as much again as the edits themselves, and
   * has no bound if the model has labelled new items.
   */
  private boolean exceedsSelfLabellingGain(
      Estimate worstCase, Estimate earlier, List<HeldOutPrediction> original, DataChanges changes) {
    if (neverTrainedOn) {
      return gain(worstCase, earlier) > 0;
    }
    List<HeldOutPrediction> added =
        predictions.stream().filter(prediction -> isAdded(prediction, changes)).toList();
    return gain(worstCase, earlier)
            > Math.max(0, gain(estimator.apply(scorer.scoreAll(original)), worstCase))
        && !looksSelfLabelled(errors(added), errors(original));
  }

  /**
   * Returns whether added items are significantly easier than the others, as items that a model has
   * labelled are.
   */
  static boolean looksSelfLabelled(double[] errorsOfAdded, double[] errorsOfOthers) {
    return errorsOfAdded.length > 1
        && errorsOfOthers.length > 1
        && SampleMean.of(Arrays.stream(errorsOfOthers))
            .minus(SampleMean.of(Arrays.stream(errorsOfAdded)))
            .isSignificantlyPositive();
  }

  private List<ScoredPrediction> scoreByOriginalLabels(
      List<HeldOutPrediction> original, DataChanges changes) {
    List<ScoredPrediction> scored = new ArrayList<>();
    for (HeldOutPrediction prediction : original) {
      double[] label =
          changes
              .firstLabels()
              .getOrDefault(positions.applyAsInt(prediction.position()), prediction.label());
      scored.add(
          label.length == 0 ? mistake(original, scored.size(), label) : score(prediction, label));
    }
    return scored;
  }

  /**
   * Counts each removed item as a mistake that is at least as large as the worst remaining ones.
   */
  private List<ScoredPrediction> withLeftOut(
      List<ScoredPrediction> kept, List<HeldOutPrediction> original, DataChanges changes) {
    List<ScoredPrediction> worst =
        kept.stream()
            .sorted(Comparator.comparingDouble(ScoredPrediction::error).reversed())
            .toList();
    List<ScoredPrediction> all = new ArrayList<>(kept);
    for (Split split : Split.values()) {
      List<double[]> labels = changes.leftOut().getOrDefault(split, List.of());
      double predictedCount =
          predictions.stream().filter(prediction -> prediction.split() == split).count();
      long count =
          (long)
              Math.ceil(labels.size() * predictedCount / Math.max(1, splitSize.applyAsLong(split)));
      for (double[] label : labels.stream().limit(count).toList()) {
        int turn = (all.size() - kept.size()) % kept.size();
        ScoredPrediction mistake = mistake(original, turn, label);
        all.add(mistake.error() >= worst.get(turn).error() ? mistake : worst.get(turn));
      }
    }
    return all;
  }

  /**
   * Pairs a label with a wrong prediction. An unknown label is taken from the item at {@code
   * start}.
   */
  private ScoredPrediction mistake(List<HeldOutPrediction> original, int start, double[] label) {
    double[] known = label.length == 0 ? original.get(start).label() : label;
    return IntStream.range(start, start + MAX_TRIED_PREDICTIONS)
        .mapToObj(at -> score(original.get(at % original.size()), known))
        .filter(prediction -> prediction.error() > 0)
        .findFirst()
        .orElseGet(() -> score(original.get(start), known));
  }

  private static double gain(Estimate one, Estimate other) {
    return (one.value() - other.value()) * (one.score().metric().isShare() ? 1 : -1);
  }

  private boolean isAdded(HeldOutPrediction one, DataChanges changes) {
    return changes.added().contains(positions.applyAsInt(one.position()));
  }

  private double[] errors(List<HeldOutPrediction> heldOut) {
    return scorer.scoreAll(heldOut).stream().mapToDouble(ScoredPrediction::error).toArray();
  }

  private ScoredPrediction score(HeldOutPrediction one, double[] label) {
    return scorer.score(one.position(), label, one.outputs());
  }
}
