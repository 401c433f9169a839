package io.trainyard.data.table;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.staging.StagedItems;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Staged rows, which are encoded as they are read. Thread-safe. */
final class TableItemSource implements IndexedItems {
  private final StagedItems rows;
  private final CategoryRenumbering inputs;
  private final RowPreparer preparer;
  private final ItemShape shape;
  private final TextSlots texts;
  private final StagedCells cells;

  TableItemSource(StagedItems rows, CategoryRenumbering inputs) {
    this.cells = inputs.cells();
    this.rows = rows;
    this.inputs = inputs;
    this.preparer = new RowPreparer(inputs.preparation());
    this.texts = TextSlots.of(inputs.preparation());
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
  public TextSlots texts() {
    return texts;
  }

  @Override
  public int classes() {
    return rows.classes();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    int numberBytes = cells.bytes();
    ByteBuffer row = ByteBuffer.allocate(rows.itemBytes());
    rows.read(index, row);
    double[] values = new double[preparer.inputs()];
    row.flip().asDoubleBuffer().get(values);
    List<String> cutTexts = texts.read(row.array(), numberBytes);
    String[] kept = cells.read(row.array());
    for (float number :
        preparer.encode(inputs.withFinalPositions(values), i -> kept[i], cutTexts)) {
      into.putFloat(number);
    }
    into.put(row.slice(numberBytes, texts.bytes()));
  }

  @Override
  public int label(long index) {
    return rows.label(index);
  }

  @Override
  public LabelCodec labelCodec() {
    return inputs.preparation().numberLabel() == null
        ? IndexedItems.super.labelCodec()
        : new LabelCodec.Floats(1);
  }

  @Override
  public double[] labelValues(long index) throws IOException {
    return new double[] {
      inputs.preparation().numberLabel() == null
          ? label(index)
          : StagedNumberLabels.value(rows, index)
    };
  }
}
