package io.trainyard.node.dataset;

import java.util.List;

/**
 * Details of a dataset that are not in its manifest.
 *
 * @param source the origin, for people
 */
public record DatasetDetails(String source, List<String> warnings, List<Long> classItems) {
  public DatasetDetails {
    warnings = List.copyOf(warnings);
    classItems = List.copyOf(classItems);
  }
}
