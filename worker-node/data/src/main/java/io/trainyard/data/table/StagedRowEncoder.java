package io.trainyard.data.table;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.column.TableColumn;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the staged rows of a table as its preparation says. Thread-safe. */
final class StagedRowEncoder {
  private final TablePreparation preparation;

  private final StagedCells cells;
  private final RowPreparer preparer;
  private final TextSlots texts;

  /** For each category, the final position of each word; null for numbers. */
  private final double[] @Nullable [] positions;

  StagedRowEncoder(TablePreparation preparation, List<TableColumn> columns) {
    this.preparation = preparation;
    this.preparer = new RowPreparer(preparation);
    this.texts = TextSlots.of(preparation);
    this.cells = new StagedCells(columns);
    this.positions = new double[columns.size()][];
    for (int i = 0; i < positions.length; i++) {
      InputColumn input = preparation.inputs().get(i);
      if (input instanceof CategoryInput category) {
        CategoryCells values = new CategoryCells(category.values());
        positions[i] = columns.get(i).words().names().stream().mapToDouble(values::parse).toArray();
      }
    }
  }

  IndexedItems items(StagedItems rows) {
    ItemShape shape = ItemShape.of(preparation.itemSize());
    return new StagedItemSource(rows, shape, NumberFormat.FLOAT, texts, this::write);
  }

  private void write(ByteBuffer row, ByteBuffer into) {
    double[] values = new double[positions.length];
    row.asDoubleBuffer().get(values);
    byte[] bytes = new byte[row.limit()];
    row.get(0, bytes);
    List<String> cutTexts = texts.read(bytes, cells.bytes());
    String[] kept = cells.read(bytes);
    for (float number : preparer.encode(withFinalPositions(values), i -> kept[i], cutTexts)) {
      into.putFloat(number);
    }
    into.put(row.slice(cells.bytes(), texts.bytes()));
  }

  /** Replaces the numbers of words, as they were found, by their positions in the categories. */
  private double[] withFinalPositions(double[] values) {
    for (int i = 0; i < values.length; i++) {
      double[] known = positions[i];
      if (known != null && values[i] >= 0) {
        values[i] = known[(int) values[i]];
      }
    }
    return values;
  }
}
