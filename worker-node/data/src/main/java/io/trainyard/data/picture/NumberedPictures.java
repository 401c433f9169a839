package io.trainyard.data.picture;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.StagedNumberLabels;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Staged pictures that are each followed by their number. Thread-safe. */
record NumberedPictures(StagedItems staged, ItemShape itemShape) implements IndexedItems {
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
    into.put(item.array(), 0, itemShape.size());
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
