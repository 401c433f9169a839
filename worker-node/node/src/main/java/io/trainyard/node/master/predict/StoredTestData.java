package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Chunk;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.dataset.loading.TestChunks;
import io.trainyard.node.embedding.EncodingJob;
import io.trainyard.node.embedding.StoredEmbeddings;
import io.trainyard.store.blob.EmbeddingTable;
import java.util.Optional;
import java.util.stream.Stream;

/** The test data that the cluster stores. */
public record StoredTestData(TestChunks items, EmbeddingTable table) implements TestData {
  @Override
  public Stream<Chunk> chunks(DatasetManifest manifest) {
    return items.of(manifest);
  }

  @Override
  public Optional<Chunk> embeddings(
      DatasetManifest manifest, Embedding embedding, EncodingJob job) {
    return new StoredEmbeddings(table, manifest, embedding)
        .read(job)
        .map(StoredEmbeddings.Result::items);
  }
}
