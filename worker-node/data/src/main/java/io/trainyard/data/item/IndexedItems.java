package io.trainyard.data.item;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Labelled items, read by index. Thread-safe; does not hold all items in memory. */
public interface IndexedItems {
  long items();

  ItemShape itemShape();

  /** How an item's numbers are stored. */
  default NumberFormat format() {
    return NumberFormat.BYTE;
  }

  /** The texts behind an item's numbers. */
  default TextSlots texts() {
    return TextSlots.NONE;
  }

  /** The size of an item in bytes. */
  default int itemBytes() {
    return itemShape().size() * format().bytes() + texts().bytes();
  }

  /** The number of classes; all labels are below it. */
  int classes();

  /**
   * Writes the {@link #itemBytes()} bytes of an item to the buffer.
   *
   * @param index from 0, below {@link #items()}
   */
  void read(long index, ByteBuffer into) throws IOException;

  /** The label of an item, from 0. */
  int label(long index) throws IOException;
}
