package io.trainyard.data.staging;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Staged items, which are brought into their stored form as they are read. Thread-safe. */
public record StagedItemSource(
    StagedItems staged, ItemShape itemShape, NumberFormat format, TextSlots texts, Encoder encoder)
    implements IndexedItems {
  /** Writes the stored form of one staged item. Several threads may call it at once. */
  public interface Encoder {
    void write(ByteBuffer staged, ByteBuffer into);
  }

  /** Returns items without texts that were staged in the form in which they are stored. */
  public static IndexedItems unchanged(StagedItems staged, ItemShape shape, NumberFormat format) {
    int bytes = shape.size() * format.bytes();
    Encoder withoutLabel = (item, into) -> into.put(item.limit(bytes));
    return new StagedItemSource(staged, shape, format, TextSlots.NONE, withoutLabel);
  }

  @Override
  public long items() {
    return staged.items();
  }

  @Override
  public int classes() {
    return staged.classes();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    encoder.write(staged.get(index), into);
  }

  @Override
  public int label(long index) {
    return staged.label(index);
  }

  @Override
  public LabelCodec labelCodec() {
    return staged.numberLabel() ? new LabelCodec.Floats(1) : IndexedItems.super.labelCodec();
  }

  @Override
  public double[] labelValues(long index) throws IOException {
    return new double[] {staged.labelValue(index)};
  }
}
