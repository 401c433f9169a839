package io.trainyard.data.idx;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The images and labels of an IDX dataset as items. */
record IdxItemSource(IdxImages images, IdxLabels labels, IdxClasses labelling)
    implements IndexedItems {
  @Override
  public long items() {
    return images.items();
  }

  @Override
  public ItemShape itemShape() {
    return images.itemShape();
  }

  @Override
  public int classes() {
    return labelling.counts().names().size();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    if (labelling.emnist().isEmpty()) {
      images.read(index, into);
      return;
    }
    ByteBuffer sideways = ByteBuffer.allocate(itemShape().size());
    images.read(index, sideways);
    int rows = itemShape().length(0);
    int columns = itemShape().length(1);
    for (int i = 0; i < rows * columns; i++) {
      into.put(sideways.get(i % columns * rows + i / columns));
    }
  }

  @Override
  public int label(long index) throws IOException {
    return labels.label(index) - labelling.first();
  }
}
