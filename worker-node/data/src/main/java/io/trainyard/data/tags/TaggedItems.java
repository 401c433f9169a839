package io.trainyard.data.tags;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Items of one class, with tags as their labels. Thread-safe. */
record TaggedItems(IndexedItems plain, int classes, IntFunction<IntStream> tagsOfItem)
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
  public LabelCodec labelCodec() {
    return new LabelCodec.Tags(classes);
  }

  @Override
  public double[] labelValues(long index) {
    double[] values = new double[classes];
    tagsOfItem.apply(Math.toIntExact(index)).forEach(tag -> values[tag] = 1);
    return values;
  }
}
