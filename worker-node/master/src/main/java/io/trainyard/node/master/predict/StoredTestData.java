package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.embedding.EncodingJob;
import io.trainyard.node.embedding.StoredEmbeddings;
import io.trainyard.store.blob.EmbeddingTable;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

public record StoredTestData(BlobCache cache, EmbeddingTable table) implements TestData {
  @Override
  public Stream<Chunk> chunks(DatasetManifest manifest) {
    CachedChunkSource source = CachedChunkSource.of(manifest, Split.TEST, cache);
    return IntStream.range(0, source.chunks()).mapToObj(source::get);
  }

  @Override
  public Optional<Chunk> embeddings(
      DatasetManifest manifest, Embedding embedding, EncodingJob job) {
    return new StoredEmbeddings(table, manifest, embedding)
        .read(job)
        .map(StoredEmbeddings.Result::items);
  }
}
