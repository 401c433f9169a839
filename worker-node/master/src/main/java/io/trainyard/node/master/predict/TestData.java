package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Chunk;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.embedding.EncodingJob;
import java.util.Optional;
import java.util.stream.Stream;

/** The test data of datasets. Blocking; thread-safe. */
@FunctionalInterface
public interface TestData {
  /** Returns the chunks in order, each loaded only when it is needed. */
  Stream<Chunk> chunks(DatasetManifest manifest);

  /** Returns the embeddings that a worker has stored for some of the items; empty if none has. */
  default Optional<Chunk> embeddings(
      DatasetManifest manifest, Embedding embedding, EncodingJob job) {
    return Optional.empty();
  }
}
