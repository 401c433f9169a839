package io.trainyard.node.dataset;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import java.nio.ByteBuffer;

/** A source without items. */
public record EmptyItemSource() implements IndexedItems {
  @Override
  public long items() {
    return 0;
  }

  @Override
  public ItemShape itemShape() {
    return ItemShape.of(28, 28);
  }

  @Override
  public int classes() {
    return 10;
  }

  @Override
  public void read(long index, ByteBuffer into) {
    throw new IndexOutOfBoundsException();
  }

  @Override
  public int label(long index) {
    throw new IndexOutOfBoundsException();
  }
}
