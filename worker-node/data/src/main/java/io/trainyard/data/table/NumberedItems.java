package io.trainyard.data.table;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.staging.StagedItems;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Staged items that are each followed by their number. Thread-safe. */
public record NumberedItems(StagedItems staged, ItemShape itemShape, NumberFormat format)
    implements IndexedItems {
  @Override
  public long items() {
    return staged.items();
  }

  @Override
  public int classes() {
    return 1;
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(staged.itemBytes());
    staged.read(index, item);
    into.put(item.array(), 0, itemBytes());
  }

  @Override
  public int label(long index) {
    return 0;
  }

  @Override
  public LabelCodec labelCodec() {
    return new LabelCodec.Floats(1);
  }

  @Override
  public double[] labelValues(long index) throws IOException {
    return new double[] {StagedNumberLabels.value(staged, index)};
  }
}
