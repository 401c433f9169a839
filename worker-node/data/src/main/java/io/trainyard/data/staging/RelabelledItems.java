package io.trainyard.data.staging;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** Items that were staged in one class, with labels of several values. Thread-safe. */
record RelabelledItems(
    IndexedItems plain, int classes, LabelCodec labelCodec, IntFunction<double[]> labels)
    implements IndexedItems {
  @Override
  public long items() {
    return plain.items();
  }

  @Override
  public ItemShape itemShape() {
    return plain.itemShape();
  }

  @Override
  public NumberFormat format() {
    return plain.format();
  }

  @Override
  public TextSlots texts() {
    return plain.texts();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    plain.read(index, into);
  }

  @Override
  public int label(long index) {
    return 0;
  }

  @Override
  public double[] labelValues(long index) {
    return labels.apply(Math.toIntExact(index));
  }
}
