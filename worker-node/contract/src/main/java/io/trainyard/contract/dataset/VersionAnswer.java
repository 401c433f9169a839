package io.trainyard.contract.dataset;

import java.util.List;

/**
 * A new version of a dataset.
 *
 * @param notes sentences on what was done to new items so that they fit the dataset
 */
public record VersionAnswer(DatasetView dataset, List<String> notes) {
  public VersionAnswer {
    notes = List.copyOf(notes);
  }
}
