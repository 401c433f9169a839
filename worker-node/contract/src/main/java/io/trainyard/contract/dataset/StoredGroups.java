package io.trainyard.contract.dataset;

import java.util.List;

/**
 * The groups of a dataset's items, which stay in one fold.
 *
 * @param pooled how many groups the training and validation items have together
 * @param byTime whether the dataset is split by time
 * @param blobs ids of the blobs with a number of four bytes for each item of the three splits
 */
public record StoredGroups(int pooled, boolean byTime, List<String> blobs) {
  public StoredGroups {
    blobs = List.copyOf(blobs);
  }
}
