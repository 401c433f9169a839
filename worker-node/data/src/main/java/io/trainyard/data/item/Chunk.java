package io.trainyard.data.item;

import io.trainyard.contract.dataset.NumberFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A validated raw chunk: whole items, each a label followed by its numbers and its texts.
 * Thread-safe as long as nobody changes the array, which is not copied.
 */
public final class Chunk {
  /** Each byte as a float from 0 to 1. Looking it up is several times faster than converting it. */
  private static final float[] SCALED = new float[256];

  static {
    for (int value = 0; value < SCALED.length; value++) {
      SCALED[value] = value * (1f / 255f);
    }
  }

  private final byte[] raw;
  private final ByteBuffer buffer;
  private final LabelCodec labels;
  private final NumberFormat format;
  private final int itemBytes;
  private final TextSlots texts;
  private final int recordBytes;
  private final int items;

  Chunk(byte[] raw, LabelCodec labels, NumberFormat format, int itemSize, TextSlots texts) {
    this.raw = raw;
    this.buffer = ByteBuffer.wrap(raw);
    this.labels = labels;
    this.format = format;
    this.itemBytes = itemSize * format.bytes();
    this.texts = texts;
    this.recordBytes = labels.bytes() + itemBytes + texts.bytes();
    this.items = raw.length / recordBytes;
  }

  public int items() {
    return items;
  }

  /** The class of an item; 0 if its label is a number. */
  public int label(int index) {
    return labels.classOf(labelValue(index, 0));
  }

  public int labelValues() {
    return labels.values();
  }

  /** One value of an item's label: its class, or a number. */
  public double labelValue(int index, int value) {
    return labels.read(buffer, start(index), value);
  }

  public void copyLabel(int index, ByteBuffer into) {
    into.put(raw, start(index), labels.bytes());
  }

  /** Returns a copy of the bytes of an item's numbers. */
  public ByteBuffer item(int index) {
    int from = start(index) + labels.bytes();
    return ByteBuffer.wrap(Arrays.copyOfRange(raw, from, from + itemBytes));
  }

  /** Returns a copy of an item's numbers and texts. */
  public ItemContent content(int index) {
    float[] numbers = new float[itemBytes / format.bytes()];
    copyInOrder(index, numbers, 0, numbers.length);
    return new ItemContent(numbers, texts(index));
  }

  /** The texts of an item, one for each text column of a table. */
  public List<String> texts(int index) {
    return texts.read(raw, start(index) + labels.bytes() + itemBytes);
  }

  /** Returns the array itself, not a copy. */
  public byte[] raw() {
    return raw;
  }

  /** Returns a chunk of this layout for one item, which the caller fills through {@link #raw}. */
  Chunk bufferForOneItem() {
    return new Chunk(new byte[recordBytes], labels, format, itemBytes / format.bytes(), texts);
  }

  /**
   * Writes an item as floats: bytes are scaled to 0..1, floats stay as they are.
   *
   * @param order for each float to write, the index of the item's number
   */
  void copyItem(int index, int[] order, float[] into, int offset) {
    int from = start(index) + labels.bytes();
    if (format == NumberFormat.FLOAT) {
      for (int i = 0; i < order.length; i++) {
        into[offset + i] = buffer.getFloat(from + order[i] * Float.BYTES);
      }
      return;
    }
    for (int i = 0; i < order.length; i++) {
      into[offset + i] = SCALED[raw[from + order[i]] & 0xFF];
    }
  }

  /** Copies the first values of an item in their stored order, which is faster. */
  void copyInOrder(int index, float[] into, int offset, int count) {
    int from = start(index) + labels.bytes();
    if (format == NumberFormat.FLOAT) {
      buffer.slice(from, itemBytes).asFloatBuffer().get(into, offset, count);
      return;
    }
    for (int i = 0; i < count; i++) {
      into[offset + i] = SCALED[raw[from + i] & 0xFF];
    }
  }

  /** Writes a picture's bytes as floats from 0 to 1, in the item's order. */
  public void copyBytes(int index, float[] into) {
    if (format != NumberFormat.BYTE) {
      throw new IllegalStateException("the items are not pictures");
    }
    copyInOrder(index, into, 0, into.length);
  }

  private int start(int index) {
    Objects.checkIndex(index, items);
    return index * recordBytes;
  }

  /** Returns all values of an item's label. */
  public double[] labelOf(int index) {
    return IntStream.range(0, labelValues())
        .mapToDouble(value -> labelValue(index, value))
        .toArray();
  }
}
