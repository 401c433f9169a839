package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the items of a dataset differ from those of its first version. Labels use the classes of the
 * current version, and an empty label is one that is no longer known.
 *
 * @param firstLabels the original labels of the items that a user may have relabelled, by position
 * @param added the positions of the items that were added later
 * @param leftOut the labels of the items that were removed
 * @param earlier the estimate of a model of an earlier version, if there is one
 */
public record DataChanges(
    Map<Integer, double[]> firstLabels,
    Set<Integer> added,
    Map<Split, List<double[]>> leftOut,
    @Nullable Estimate earlier) {
  public static final DataChanges NONE = new DataChanges(Map.of(), Set.of(), Map.of(), null);

  /**
   * Returns a detector's predictions for one split, with the pictures and boxes of version 1.
   * Nothing counts as found in a picture that was left out, or whose first boxes are unknown.
   */
  public List<HeldOutPrediction> withFirstBoxes(List<HeldOutPrediction> newest, ItemGroups groups) {
    List<HeldOutPrediction> first = new ArrayList<>();
    for (HeldOutPrediction item : newest) {
      int position = groups.position(item.split(), item.index());
      if (!added.contains(position)) {
        double[] label = firstLabels.getOrDefault(position, item.label());
        first.add(
            label.length == 0
                ? missed(item, label)
                : HeldOutPrediction.of(item.split(), item.index(), label, item.outputs()));
      }
    }
    for (double[] label : leftOut.getOrDefault(newest.get(0).split(), List.of())) {
      first.add(missed(newest.get(first.size() % newest.size()), label));
    }
    return first;
  }

  private static HeldOutPrediction missed(HeldOutPrediction place, double[] label) {
    return HeldOutPrediction.of(
        place.split(), place.index(), label.length == 0 ? place.label() : label, new float[0]);
  }

  public boolean isEmpty() {
    return firstLabels.isEmpty() && added.isEmpty() && leftOut.isEmpty();
  }
}
