package io.trainyard.store.blob;

import java.util.Set;

/** The records of what became of the owners of blobs. An unknown owner has given up nothing. */
public interface DeletionEvidence {
  boolean isRunDeleted(String runId);

  /** Whether this run still exists, but is done with its unreferenced blobs of this kind. */
  boolean hasGivenUp(String runId, BlobKind kind);

  /** The chunks of datasets that have lost their row. Slow; throws if they are not known. */
  Set<String> chunksOfLostDatasets();
}
