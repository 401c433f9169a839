package io.trainyard.data.staging;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Reads the items of a file, all of the same size, as they were added. Thread-safe. Closing its
 * {@link StagedItemFile} closes the file.
 */
public final class StagedItems {
  private final FileChannel file;
  private final int itemBytes;
  private final short[] labels;
  private final int[] sortedPositions;

  /**
   * @param labels the number of each item's class in the order of appearance
   * @param sortedPositions for each of these numbers, the class's final number
   */
  StagedItems(FileChannel file, int itemBytes, short[] labels, int[] sortedPositions) {
    this.file = file;
    this.itemBytes = itemBytes;
    this.labels = labels;
    this.sortedPositions = sortedPositions.clone();
  }

  public long items() {
    return labels.length;
  }

  public int itemBytes() {
    return itemBytes;
  }

  public int classes() {
    return sortedPositions.length;
  }

  /** The label of an item, from 0. */
  public int label(long index) {
    return sortedPositions[labels[Math.toIntExact(index)] & 0xFFFF];
  }

  /** Writes the bytes of an item to the buffer. */
  public void read(long index, ByteBuffer into) throws IOException {
    if (index < 0 || index >= labels.length) {
      throw new IndexOutOfBoundsException("item " + index + " of " + labels.length);
    }
    int end = into.limit();
    fill(index * itemBytes, into.limit(into.position() + itemBytes));
    into.limit(end);
  }

  /** Reads only the last eight bytes of an item. */
  public double lastDouble(long index) throws IOException {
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
