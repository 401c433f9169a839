package io.trainyard.data.item;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.PrimitiveIterator;

/**
 * The uncompressed layout of chunks: consecutive items, each a {@link LabelCodec label} followed by
 * its numbers and its {@link TextSlots}. A chunk holds as many whole items as fit into {@value
 * ChunkSize#MAX_BYTES} bytes; only the last one of a split is smaller.
 *
 * @param chunkBytes smaller in tests, which make many chunks from few items
 */
public record ChunkCodec(
    ItemShape shape, NumberFormat format, TextSlots texts, LabelCodec labels, int chunkBytes) {

  public static ChunkCodec of(
      ItemShape shape, NumberFormat format, TextSlots texts, LabelCodec labels) {
    return new ChunkCodec(shape, format, texts, labels, ChunkSize.MAX_BYTES);
  }

  public ChunkCodec {
    long itemBytes = (long) shape.size() * format.bytes() + texts.bytes();
    if (itemBytes > chunkBytes - labels.bytes()) {
      throw new IllegalArgumentException(
          "an item of " + itemBytes + " bytes does not fit into a chunk of " + chunkBytes);
    }
  }

  /** The number of items in every chunk except the last one. */
  public int itemsPerChunk() {
    return chunkBytes / recordBytes();
  }

  /** The size of every chunk except the last one. */
  public int fullChunkBytes() {
    return itemsPerChunk() * recordBytes();
  }

  public interface ChunkConsumer {
    /** Receives a chunk and may keep its array. */
    void accept(byte[] raw, int items) throws IOException;
  }

  /**
   * Packs items in the given order. Holds one chunk in memory.
   *
   * @return the number of items packed
   */
  public long pack(
      IndexedItems source, PrimitiveIterator.OfLong indices, ChunkConsumer chunkConsumer)
      throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate(fullChunkBytes());
    long packed = 0;
    while (indices.hasNext()) {
      long index = indices.nextLong();
      labels.write(source.labelValues(index), chunk);
      source.read(index, chunk);
      packed++;
      if (!chunk.hasRemaining()) {
        chunkConsumer.accept(chunk.array().clone(), itemsPerChunk());
        chunk.clear();
      }
    }
    if (chunk.position() > 0) {
      byte[] last = new byte[chunk.position()];
      chunk.flip().get(last);
      chunkConsumer.accept(last, last.length / recordBytes());
    }
    return packed;
  }

  /**
   * Reads a chunk without copying it.
   *
   * @throws CorruptChunkException if the size is not a whole number of items or a label is out of
   *     range
   */
  public Chunk unpack(byte[] raw) {
    if (raw.length == 0 || raw.length % recordBytes() != 0 || raw.length > chunkBytes) {
      throw new CorruptChunkException(
          "a chunk of " + raw.length + " bytes is not a whole number of items of " + shape);
    }
    Chunk chunk = new Chunk(raw, labels, format, shape.size(), texts);
    for (int i = 0; i < chunk.items(); i++) {
      checkLabel(chunk, i);
    }
    return chunk;
  }

  private void checkLabel(Chunk chunk, int item) {
    for (int i = 0; i < labels.values(); i++) {
      Optional<String> fault = labels.fault(chunk.labelValue(item, i));
      if (fault.isPresent()) {
        throw new CorruptChunkException("item " + item + " has " + fault.get());
      }
    }
  }

  private int recordBytes() {
    return labels.bytes() + shape.size() * format.bytes() + texts.bytes();
  }
}
