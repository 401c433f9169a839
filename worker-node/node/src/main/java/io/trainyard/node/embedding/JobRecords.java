package io.trainyard.node.embedding;

import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.encoder.Embedder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The result of a job, which several threads fill with a few items each. */
final class JobRecords {
  /** A stop waits for two portions, the caller's and another: less than a second. */
  private static final double GIGAFLOPS_OF_PORTION = 20;

  /** Bounds the memory of a thread: as floats, pictures take four times as much. */
  private static final int BYTES_OF_PORTION = 1_000_000;

  private final EncodingJob job;
  private final Chunk chunk;
  private final int recordBytes;
  private final int itemsOfPortion;
  private final byte[] records;
  private final AtomicInteger missing;

  /** Consecutive items, counted from the first one of their job. */
  record Portion(JobRecords of, int from, int to) {
    /** Returns whether this has completed the job. */
    boolean encode(Embedder embedder) {
      return of.encode(from, to, embedder);
    }
  }

  JobRecords(EncodingJob job, Chunk chunk, StoredEmbeddings stored) {
    this.job = job;
    this.chunk = chunk;
    this.recordBytes = stored.recordBytes();
    double quick = GIGAFLOPS_OF_PORTION / stored.embedding().gigaflopsPerItem();
    int small = BYTES_OF_PORTION / (chunk.raw().length / chunk.items());
    this.itemsOfPortion = (int) Math.max(1, Math.min(small, quick));
    this.records = new byte[job.items() * recordBytes];
    this.missing = new AtomicInteger(job.items());
  }

  EncodingJob job() {
    return job;
  }

  /** A label and the embedding of each item, after all portions are encoded. */
  byte[] records() {
    return records;
  }

  List<Portion> portions() {
    return IntStream.iterate(0, from -> from < job.items(), from -> from + itemsOfPortion)
        .mapToObj(from -> new Portion(this, from, Math.min(job.items(), from + itemsOfPortion)))
        .toList();
  }

  private boolean encode(int from, int to, Embedder embedder) {
    int first = job.key().firstItem() + from;
    List<ItemContent> items =
        IntStream.range(first, first + to - from).mapToObj(chunk::content).toList();
    float[][] embeddings = embedder.embed(items);
    ByteBuffer into = ByteBuffer.wrap(records, from * recordBytes, items.size() * recordBytes);
    for (int i = 0; i < items.size(); i++) {
      chunk.copyLabel(first + i, into);
      for (float number : embeddings[i]) {
        into.putFloat(number);
      }
    }
    return missing.addAndGet(-items.size()) == 0;
  }
}
