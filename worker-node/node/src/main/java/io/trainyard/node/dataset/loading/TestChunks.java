package io.trainyard.node.dataset.loading;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Chunk;
import io.trainyard.node.cache.BlobCache;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the test data of datasets. Blocking; safe for use by any thread. */
public final class TestChunks {
  private final BlobCache cache;

  public TestChunks(BlobCache cache) {
    this.cache = cache;
  }

  /** The chunks in order, each loaded only when it is needed. */
  public Stream<Chunk> of(DatasetManifest manifest) {
    CachedChunkSource source =
        new CachedChunkSource(
            "test",
            manifest.test(),
            manifest,
            cache,
            new ChunkReadCounts(),
            ChunkReadRetryPolicy.NO_RETRY);
    return IntStream.range(0, source.chunks()).mapToObj(source::get);
  }
}
