package io.trainyard.contract.dataset;

import java.util.List;

/**
 * How many copies of each chunk of a dataset exist, and whether Redis caches it.
 *
 * @param dataset id of the dataset
 * @param replicas how many Cassandra nodes should hold each chunk
 * @param redis whether Redis answered; if not, no chunk counts as cached
 * @param chunks the chunks of the training, validation and test splits, in this order
 */
public record ChunkMap(String dataset, int replicas, boolean redis, List<ChunkPlace> chunks) {
  public ChunkMap {
    chunks = List.copyOf(chunks);
  }

  /** The size of one chunk, its copies in Cassandra, and whether Redis caches it. */
  public record ChunkPlace(
      String id, Part part, long rawBytes, long storedBytes, int copies, boolean cached) {}

  public enum Part {
    TRAINING,
    VALIDATION,
    TEST
  }
}
