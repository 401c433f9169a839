package io.trainyard.data.table;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.StagedItems;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Staged rows, which are encoded as they are read. Thread-safe. */
final class TableItemSource implements IndexedItems {
  private final StagedItems rows;
  private final CategoryRenumbering inputs;
  private final ItemEncoder encoder;
  private final ItemShape shape;

  TableItemSource(StagedItems rows, CategoryRenumbering inputs) {
    this.rows = rows;
    this.inputs = inputs;
    this.encoder = new ItemEncoder(inputs.preparation());
    this.shape = ItemShape.of(inputs.preparation().itemSize());
  }

  @Override
  public long items() {
    return rows.items();
  }

  @Override
  public ItemShape itemShape() {
    return shape;
  }

  @Override
  public NumberFormat format() {
    return NumberFormat.FLOAT;
  }

  @Override
  public int classes() {
    return rows.classes();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    ByteBuffer row = ByteBuffer.allocate(encoder.inputs() * Double.BYTES);
    rows.read(index, row);
    double[] values = new double[encoder.inputs()];
    row.flip().asDoubleBuffer().get(values);
    for (float number : encoder.encode(inputs.withFinalPositions(values))) {
      into.putFloat(number);
    }
  }

  @Override
  public int label(long index) {
    return rows.label(index);
  }
}
