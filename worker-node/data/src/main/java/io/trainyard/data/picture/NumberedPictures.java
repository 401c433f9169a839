package io.trainyard.data.picture;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.StagedNumberLabels;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Staged pictures that are each followed by their number. Thread-safe. */
record NumberedPictures(StagedItems staged, ItemShape itemShape, NumberLabel number)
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
    into.put(item.array(), 0, itemShape.size());
  }

  @Override
  public int label(long index) throws IOException {
    return number.levels().levelOf(StagedNumberLabels.value(staged, index));
  }

  @Override
  public int classOf(long index) {
    return 0;
  }
}
