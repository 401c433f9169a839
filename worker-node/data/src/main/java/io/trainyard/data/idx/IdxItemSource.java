package io.trainyard.data.idx;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The images and labels of an IDX dataset as items. */
final class IdxItemSource implements IndexedItems {
  private final IdxImages images;
  private final IdxLabels labels;
  private final IdxClasses classes;

  IdxItemSource(IdxImages images, IdxLabels labels, IdxClasses classes) {
    this.images = images;
    this.labels = labels;
    this.classes = classes;
  }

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
    return classes.count();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    if (classes.emnist().isEmpty()) {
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
    return labels.label(index) - classes.first();
  }
}
