package io.trainyard.data.staging;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;

/**
 * Reads the items of a file, all of the same size, as they were added. Thread-safe. Closing its
 * {@link StagedItemFile} closes the file.
 *
 * @param numberLabel whether each item ends with its label, and all are of one class
 * @param labels the number of each item's class in the order of appearance
 * @param sortedPositions for each of these numbers, the class's final number
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record StagedItems(
    FileChannel file, int itemBytes, boolean numberLabel, short[] labels, int[] sortedPositions) {

  public long items() {
    return labels.length;
  }

  public int classes() {
    return sortedPositions.length;
  }

  public int label(long index) {
    return sortedPositions[labels[Math.toIntExact(index)] & 0xFFFF];
  }

  public void read(long index, ByteBuffer into) throws IOException {
    Objects.checkIndex(index, labels.length);
    int end = into.limit();
    fill(index * itemBytes, into.limit(into.position() + itemBytes));
    into.limit(end);
  }

  public ByteBuffer get(long index) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(itemBytes);
    read(index, item);
    return item.flip();
  }

  /** The number that ends an item, or else its class. */
  public double labelValue(long index) throws IOException {
    if (!numberLabel) {
      return label(index);
    }
    ByteBuffer last = ByteBuffer.allocate(Double.BYTES);
    fill((index + 1) * itemBytes - Double.BYTES, last);
    return last.getDouble(0);
  }

  private void fill(long position, ByteBuffer into) throws IOException {
    long at = position;
    while (into.hasRemaining()) {
      int read = file.read(into, at);
      if (read < 0) {
        throw new EOFException("the file of staged items became shorter while it was read");
      }
      at += read;
    }
  }
}
