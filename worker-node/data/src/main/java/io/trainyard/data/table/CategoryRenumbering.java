package io.trainyard.data.table;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.column.TableColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The preparation of a dataset, and where its categories have the words that were found in the
 * file. Thread-safe.
 */
final class CategoryRenumbering {
  private final TablePreparation preparation;

  private final StagedCells cells;

  /** For each category, the final position of each word; null for numbers. */
  private final double[] @Nullable [] positions;

  /**
   * @param columns the column of each input of the preparation
   */
  CategoryRenumbering(TablePreparation preparation, List<TableColumn> columns) {
    this.preparation = preparation;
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

  StagedCells cells() {
    return cells;
  }

  TablePreparation preparation() {
    return preparation;
  }

  /** Replaces the numbers of words, as they were found, by their positions in the categories. */
  double[] withFinalPositions(double[] values) {
    for (int i = 0; i < values.length; i++) {
      double[] known = positions[i];
      if (known != null && values[i] >= 0) {
        values[i] = known[(int) values[i]];
      }
    }
    return values;
  }
}
