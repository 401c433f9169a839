package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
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

  boolean isEmpty() {
    return firstLabels.isEmpty() && added.isEmpty() && leftOut.isEmpty();
  }
}
