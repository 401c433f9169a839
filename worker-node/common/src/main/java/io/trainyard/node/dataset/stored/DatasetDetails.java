package io.trainyard.node.dataset.stored;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Details of a dataset that are not in its manifest.
 *
 * @param source the origin, for people
 * @param addedBytes what a new version does not share with its parent; null for other datasets
 */
public record DatasetDetails(
    String source, List<String> warnings, List<Long> classItems, @Nullable Long addedBytes) {

  public DatasetDetails {
    warnings = List.copyOf(warnings);
    classItems = List.copyOf(classItems);
  }
}
