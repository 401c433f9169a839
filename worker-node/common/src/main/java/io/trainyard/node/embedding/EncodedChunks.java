package io.trainyard.node.embedding;

import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.node.dataset.loading.ChunkArrayPool;
import io.trainyard.node.dataset.loading.ChunkReadRetryPolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The stored embeddings of a split, as the chunks of a table. Their size does not depend on the
 * jobs, so neither does the order of the items in a training. Safe for use by any thread.
 */
final class EncodedChunks implements ChunkSource {
  private final StoredEmbeddings stored;
  private final List<EncodingJob> jobs;
  private final ChunkReadRetryPolicy retry;
  private final long items;
  private final int itemsPerChunk;
  private final ChunkArrayPool arrays;

  EncodedChunks(StoredEmbeddings stored, List<EncodingJob> jobs, ChunkReadRetryPolicy retry) {
    this.stored = stored;
    this.jobs = jobs;
    this.retry = retry;
    this.items = jobs.stream().mapToLong(EncodingJob::items).sum();
    this.itemsPerChunk = stored.codec().itemsPerChunk();
    this.arrays = new ChunkArrayPool(stored.codec().fullChunkBytes());
  }

  @Override
  public int chunks() {
    return Math.toIntExact((items + itemsPerChunk - 1) / itemsPerChunk);
  }

  @Override
  public Chunk load(int index) throws IOException {
    long from = (long) index * itemsPerChunk;
    long to = Math.min(items, from + itemsPerChunk);
    List<EncodingJob> parts =
        jobs.stream().filter(job -> job.position() < to && job.end() > from).toList();
    List<Optional<StoredEmbeddings.Result>> results = retry.call(() -> stored.read(parts).toList());
    int size = stored.recordBytes();
    ByteBuffer chunk = ByteBuffer.wrap(arrays.take((int) (to - from) * size));
    for (int i = 0; i < parts.size(); i++) {
      EncodingJob job = parts.get(i);
      int first = (int) Math.max(0, from - job.position());
      int end = (int) Math.min(job.items(), to - job.position());
      byte[] records = results.get(i).orElseThrow(EncodedChunks::lost).items().raw();
      chunk.put(records, first * size, (end - first) * size);
    }
    return stored.codec().unpack(chunk.array());
  }

  @Override
  public void recycle(Chunk chunk) {
    arrays.giveBack(chunk.raw());
  }

  private static IOException lost() {
    return new IOException("stored embeddings were lost; the next attempt computes them again.");
  }
}
