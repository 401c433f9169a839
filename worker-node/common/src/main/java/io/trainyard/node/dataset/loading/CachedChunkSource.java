package io.trainyard.node.dataset.loading;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.CorruptChunkException;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.cache.CachedBlob;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Reads the chunks of one split through the cache and checks each. Safe for use by any thread. */
public final class CachedChunkSource implements ChunkSource {
  private final String splitName;
  private final List<String> ids;
  private final ChunkCodec codec;
  private final BlobCache cache;
  private final ChunkReadCounts readCounts;
  private final ChunkReadRetryPolicy retryPolicy;
  private final ChunkArrayPool arrays;

  CachedChunkSource(
      DatasetManifest manifest,
      Split split,
      BlobCache cache,
      ChunkReadCounts readCounts,
      ChunkReadRetryPolicy retryPolicy) {
    this.splitName = split.name().toLowerCase(Locale.ROOT);
    this.ids = SplitChunks.of(manifest, split).split().chunks();
    this.codec = codecOf(manifest);
    this.cache = cache;
    this.readCounts = readCounts;
    this.retryPolicy = retryPolicy;
    this.arrays = new ChunkArrayPool(codec.fullChunkBytes());
  }

  /** Creates a source for users' requests, which do not wait for a store that is down. */
  public static CachedChunkSource of(DatasetManifest manifest, Split split, BlobCache cache) {
    return new CachedChunkSource(
        manifest, split, cache, new ChunkReadCounts(), ChunkReadRetryPolicy.NO_RETRY);
  }

  public static ChunkCodec codecOf(DatasetManifest manifest) {
    return ChunkCodec.of(
        new ItemShape(manifest.itemShape()),
        manifest.numberFormat(),
        TextSlots.of(manifest.preparation()),
        LabelCodec.of(manifest));
  }

  @Override
  public int chunks() {
    return ids.size();
  }

  /** Throws IOException for a temporary outage, CorruptDatasetException for damage. */
  @Override
  public Chunk load(int index) throws IOException {
    try {
      return read(index, id -> cache.readInto(id, arrays::take));
    } catch (CorruptDatasetException e) {
      throw e;
    } catch (TrainyardException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void recycle(Chunk chunk) {
    arrays.giveBack(chunk.raw());
  }

  /** Returns a chunk that other readers may share, so it must not be recycled. */
  public Chunk get(int index) {
    return read(index, cache::read);
  }

  private Chunk read(int index, Function<String, CachedBlob> blobs) {
    String id = ids.get(index);
    try {
      CachedBlob blob = retryPolicy.call(() -> blobs.apply(id));
      readCounts.add(blob.hit());
      return codec.unpack(Checksums.toArray(blob.raw()));
    } catch (CorruptBlobException | CorruptChunkException e) {
      throw new CorruptDatasetException(splitName, index, id, e);
    }
  }
}
