package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemContent;
import io.trainyard.data.threads.ComputeThreads;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Embeds items that are tensors of a fixed size: pictures, sounds and recordings. Each thread
 * encodes one item at a time, which is enough to fill a core and its cache.
 */
final class TensorEmbedder implements Embedder {
  private static final long BYTES_PER_THREAD = 100_000_000;

  /** The buffers may take a quarter of a node's direct memory. */
  private static final int MAX_BUFFER_BYTES = 64_000_000;

  private final EncoderSession session;
  private final int itemSize;
  private final long workingBytes;
  private final long spareBytes;

  /**
   * The buffers are direct, or ONNX Runtime would leave a copy of each item to the garbage
   * collector.
   */
  private final Queue<FloatBuffer> unusedBuffers = new ConcurrentLinkedQueue<>();

  TensorEmbedder(EncoderSession session, int itemSize, long workingBytes) {
    this(session, itemSize, workingBytes, 0);
  }

  /**
   * @param workingBytes the approximate memory that encoding one item takes
   * @param spareBytes the memory that the items may take beyond that of the threads
   */
  TensorEmbedder(EncoderSession session, int itemSize, long workingBytes, long spareBytes) {
    this.session = session;
    this.itemSize = itemSize;
    this.workingBytes = workingBytes;
    this.spareBytes = spareBytes;
  }

  @Override
  public int maxBatchSize() {
    long fitting = (ComputeThreads.shared().limit() * BYTES_PER_THREAD + spareBytes) / workingBytes;
    return (int) Math.max(1, Math.min(fitting, MAX_BUFFER_BYTES / Float.BYTES / itemSize));
  }

  @Override
  public float[][] embed(List<ItemContent> items) {
    float[][] embeddings = new float[items.size()][];
    int batchSize = maxBatchSize();
    for (int first = 0; first < items.size(); first += batchSize) {
      int from = first;
      ComputeThreads.shared()
          .forEach(
              Math.min(batchSize, items.size() - from),
              i -> embeddings[from + i] = embed(items.get(from + i).numbers()));
    }
    return embeddings;
  }

  private float[] embed(float[] item) {
    if (item.length != itemSize) {
      throw new IllegalArgumentException(
          "an item has " + itemSize + " numbers, not " + item.length);
    }
    FloatBuffer buffer = Objects.requireNonNullElseGet(unusedBuffers.poll(), this::newBuffer);
    try {
      return session.run(buffer.clear().put(item).flip(), 1, itemSize)[0];
    } finally {
      unusedBuffers.add(buffer);
    }
  }

  private FloatBuffer newBuffer() {
    return ByteBuffer.allocateDirect(itemSize * Float.BYTES)
        .order(ByteOrder.nativeOrder())
        .asFloatBuffer();
  }

  @Override
  public void close() {
    session.close();
  }
}
