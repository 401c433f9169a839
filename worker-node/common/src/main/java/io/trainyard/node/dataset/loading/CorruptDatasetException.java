package io.trainyard.node.dataset.loading;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** A chunk or the manifest of a dataset is damaged; a retry would fail, too. */
public final class CorruptDatasetException extends TrainyardException {
  CorruptDatasetException(String split, int chunk, String chunkId, RuntimeException cause) {
    super(
        ErrorCode.INTERNAL,
        "Chunk %d of the %s split (%s) is damaged: %s"
            .formatted(chunk + 1, split, chunkId, cause.getMessage()),
        cause);
  }

  CorruptDatasetException(String datasetId, RuntimeException cause) {
    super(
        ErrorCode.INTERNAL,
        "The manifest of dataset %s is damaged: %s".formatted(datasetId, cause.getMessage()),
        cause);
  }
}
