package io.trainyard.data.item;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Labelled items, read by index. Thread-safe; does not hold all items in memory. */
public interface IndexedItems {
  long items();

  ItemShape itemShape();

  default NumberFormat format() {
    return NumberFormat.BYTE;
  }

  default TextSlots texts() {
    return TextSlots.NONE;
  }

  default int itemBytes() {
    return itemShape().size() * format().bytes() + texts().bytes();
  }

  /** The number of classes; 1 if the label is a number. */
  int classes();

  /**
   * Writes the {@link #itemBytes()} bytes of an item to the buffer.
   *
   * @param index from 0, below {@link #items()}
   */
  void read(long index, ByteBuffer into) throws IOException;

  default byte[] bytesOf(long index) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(itemBytes());
    read(index, item);
    return item.array();
  }

  /** The class of an item, from 0; 0 if its label is a number. */
  int label(long index) throws IOException;

  default LabelCodec labelCodec() {
    return new LabelCodec.ClassIndex(classes());
  }

  /** The values of an item's label, as {@link #labelCodec} takes them. */
  default double[] labelValues(long index) throws IOException {
    return new double[] {label(index)};
  }
}
