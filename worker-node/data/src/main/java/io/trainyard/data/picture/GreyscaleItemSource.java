package io.trainyard.data.picture;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.picture.file.RgbPixels;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads one channel of pictures that are stored in colour but are all grey. Thread-safe. */
final class GreyscaleItemSource implements IndexedItems {
  private final IndexedItems coloured;
  private final ItemShape shape;

  GreyscaleItemSource(IndexedItems coloured) {
    this.coloured = coloured;
    this.shape = ItemShape.of(coloured.itemShape().length(0), coloured.itemShape().length(1));
  }

  @Override
  public long items() {
    return coloured.items();
  }

  @Override
  public ItemShape itemShape() {
    return shape;
  }

  @Override
  public int classes() {
    return coloured.classes();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(coloured.itemBytes());
    coloured.read(index, item);
    for (int i = 0; i < shape.size(); i++) {
      into.put(item.get(i * RgbPixels.CHANNELS));
    }
  }

  @Override
  public int label(long index) throws IOException {
    return coloured.label(index);
  }

  @Override
  public LabelCodec labelCodec() {
    return coloured.labelCodec();
  }

  @Override
  public double[] labelValues(long index) throws IOException {
    return coloured.labelValues(index);
  }
}
