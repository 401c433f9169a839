package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the items of a dataset differ from those of its first version. Labels have the classes of the
 * present version; one without values is no longer known.
 *
 * @param firstLabels by position, those of the items whose label a person may have changed
 * @param added the positions of the items that came later
 * @param leftOut the labels of the items that are gone
 * @param earlier the estimate of a model of an earlier version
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
