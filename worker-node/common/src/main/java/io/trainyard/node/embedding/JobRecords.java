package io.trainyard.node.embedding;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.encoder.Embedder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The result of a job, which several threads fill with a few items each. */
final class JobRecords {
  /** A stop waits for two portions, which at this size take less than a second. */
  private static final double GIGAFLOPS_OF_PORTION = 20;

  /** This bounds the memory of a thread. As floats, pictures take four times as much. */
  private static final int BYTES_OF_PORTION = 1_000_000;

  private final EncodingJob job;
  private final Chunk chunk;
  private final int recordBytes;
  private final NumberFormat format;
  private final int itemsOfPortion;
  private final byte[] records;
  private final int[] unknown;
  private final AtomicInteger missing;

  /** Some of the items that need the encoder, counted among these. */
  record Portion(JobRecords of, int from, int to) {
    /** Returns whether this has completed the job. */
    boolean encode(Embedder embedder) {
      return of.encode(from, to, embedder);
    }
  }

  /**
   * @param known embeddings by the index of their item in the job
   */
  JobRecords(
      EncodingJob job, Chunk chunk, StoredEmbeddings stored, Map<Integer, ByteBuffer> known) {
    this.job = job;
    this.chunk = chunk;
    this.recordBytes = stored.recordBytes();
    this.format = stored.embedding().format();
    double quick = GIGAFLOPS_OF_PORTION / stored.embedding().gigaflopsPerItem();
    int small = BYTES_OF_PORTION / (chunk.raw().length / chunk.items());
    this.itemsOfPortion = (int) Math.max(1, Math.min(small, quick));
    this.records = new byte[job.items() * recordBytes];
    this.unknown =
        IntStream.range(0, job.items()).filter(item -> !known.containsKey(item)).toArray();
    this.missing = new AtomicInteger(unknown.length);
    known.forEach((item, embedding) -> afterLabel(item).put(embedding));
  }

  EncodingJob job() {
    return job;
  }

  /** Returns each item's label and embedding, which are complete once all portions are encoded. */
  byte[] records() {
    return records;
  }

  /** Returns at least one portion, which completes the job even if all its items are known. */
  List<Portion> portions() {
    return IntStream.iterate(
            0, from -> from == 0 || from < unknown.length, from -> from + itemsOfPortion)
        .mapToObj(from -> new Portion(this, from, Math.min(unknown.length, from + itemsOfPortion)))
        .toList();
  }

  private boolean encode(int from, int to, Embedder embedder) {
    List<ItemContent> items =
        Arrays.stream(unknown, from, to)
            .mapToObj(item -> chunk.content(job.key().firstItem() + item))
            .toList();
    float[][] embeddings = items.isEmpty() ? new float[0][] : embedder.embed(items);
    for (int i = 0; i < items.size(); i++) {
      write(embeddings[i], afterLabel(unknown[from + i]));
    }
    return missing.addAndGet(-items.size()) == 0;
  }

  private void write(float[] embedding, ByteBuffer into) {
    if (format == NumberFormat.FLOAT) {
      into.asFloatBuffer().put(embedding);
      return;
    }
    for (float value : embedding) {
      into.put((byte) Math.round(value * 255));
    }
  }

  /** Writes the label that the item has in this version, and returns the place of its embedding. */
  private ByteBuffer afterLabel(int item) {
    ByteBuffer into = ByteBuffer.wrap(records, item * recordBytes, recordBytes);
    chunk.copyLabel(job.key().firstItem() + item, into);
    return into;
  }
}
