package io.trainyard.node.embedding;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.node.dataset.loading.ChunkReadRetryPolicy;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.store.blob.EmbeddingTable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A dataset whose pictures begin with their index in the split, and an encoder that gives this
 * index as every number of the embedding. Its chunks have ids that no other test uses. Thread-safe.
 */
final class NumberedPictures {
  static final int CLASSES = 3;
  static final int TEST_ITEMS = 5;

  final AtomicInteger chunksRead = new AtomicInteger();
  final AtomicInteger itemsEncoded = new AtomicInteger();
  final AtomicInteger encodersOpened = new AtomicInteger();
  final AtomicInteger encodersClosed = new AtomicInteger();
  final DatasetManifest manifest;
  final Embedding embedding;
  private final ItemShape shape;
  private final ChunkCodec codec;

  NumberedPictures(int side, int trainingItems) {
    shape = new ItemShape(List.of(side, side));
    codec =
        ChunkCodec.of(shape, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(CLASSES));
    embedding = new PictureEmbedding(Encoder.DINOV2_SMALL, shape);
    manifest =
        DatasetManifest.ofPictures(
            List.of(side, side),
            List.of("a", "b", "c"),
            true,
            split(trainingItems),
            split(0),
            split(TEST_ITEMS));
  }

  private DatasetSplit split(int items) {
    int chunks = (items + codec.itemsPerChunk() - 1) / codec.itemsPerChunk();
    return new DatasetSplit(
        items, Stream.generate(() -> UUID.randomUUID().toString()).limit(chunks).toList());
  }

  /**
   * The dataset on one worker.
   *
   * @param beforeItems runs whenever this worker is about to encode a few items
   */
  EncodedDataset on(String worker, EmbeddingTable table, Runnable beforeItems) {
    return new EncodedDataset(
        new StoredEmbeddings(table, manifest, embedding),
        VersionChain.of(manifest, id -> manifest, id -> new byte[0]),
        this::chunks,
        () -> open(beforeItems),
        worker,
        ChunkReadRetryPolicy.NO_RETRY);
  }

  private ChunkSource chunks(Split split) {
    SplitChunks sizes = SplitChunks.of(manifest, split);
    return new ChunkSource() {
      @Override
      public int chunks() {
        return sizes.split().chunks().size();
      }

      @Override
      public Chunk load(int index) {
        chunksRead.incrementAndGet();
        return chunk(index * sizes.itemsPerChunk(), sizes.items(index));
      }
    };
  }

  private Chunk chunk(int first, int items) {
    int size = Short.BYTES + shape.size();
    ByteBuffer raw = ByteBuffer.allocate(items * size);
    for (int i = 0; i < items; i++) {
      raw.position(i * size)
          .putShort((short) ((first + i) % CLASSES))
          .putShort((short) (first + i));
    }
    return codec.unpack(raw.array());
  }

  private Embedder open(Runnable beforeItems) {
    encodersOpened.incrementAndGet();
    return new Embedder() {
      @Override
      public float[][] embed(List<ItemContent> items) {
        beforeItems.run();
        itemsEncoded.addAndGet(items.size());
        return items.stream().map(NumberedPictures.this::embed).toArray(float[][]::new);
      }

      @Override
      public void close() {
        encodersClosed.incrementAndGet();
      }
    };
  }

  private float[] embed(ItemContent picture) {
    float[] numbers = new float[embedding.size()];
    Arrays.fill(
        numbers,
        (float)
            (Math.round(picture.numbers()[0] * 255) * 256
                + Math.round(picture.numbers()[1] * 255)));
    return numbers;
  }
}
