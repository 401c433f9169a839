package io.trainyard.data.staging;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Staged items that were added in the format in which they are stored. Thread-safe. */
public record StagedItemSource(StagedItems staged, ItemShape itemShape, NumberFormat format)
    implements IndexedItems {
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
    staged.read(index, into);
  }

  @Override
  public int label(long index) {
    return staged.label(index);
  }
}
