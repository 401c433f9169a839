package io.trainyard.contract.cluster;

/**
 * Stored data that no run or dataset names, and that nobody has deleted.
 *
 * @param blobs their number, including the models and the manifests of the datasets
 * @param bytes the stored size of one copy of the blobs
 * @param fragments unfinished or damaged blobs, and chunks of which only embeddings are left
 * @param histories unknown runs of which metrics or log lines are stored
 */
public record Leftovers(
    int models, int datasets, int blobs, long bytes, int fragments, int histories) {
  public boolean exist() {
    return blobs + fragments + histories > 0;
  }
}
