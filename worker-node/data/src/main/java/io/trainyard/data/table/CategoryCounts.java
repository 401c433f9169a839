package io.trainyard.data.table;

import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Counts the cells of a category in the training rows, and chooses its inputs. Not thread-safe. */
final class CategoryCounts {
  /** If even the most frequent values cover few rows, they are not worth many inputs. */
  private static final CategoryValues FEW = new CategoryValues(10, 10);

  private final TableColumn column;
  private final long[] counts;
  private long rows;

  CategoryCounts(TableColumn column) {
    this.column = column;
    this.counts = new long[column.words().names().size()];
  }

  /** Whether it may want more than the usual number of inputs. */
  boolean isLarge() {
    return counts.length > CategoryValues.USUAL;
  }

  /**
   * Counts a cell that is no gap.
   *
   * @param word its position among the column's words; negative for another one
   */
  void add(int word) {
    rows++;
    if (word >= 0) {
      counts[word]++;
    }
  }

  CategoryInput input(CategoryValues room, boolean learnsFromGaps, String example) {
    boolean scattered =
        isLarge() && 10 * covered(Math.max(CategoryValues.USUAL, room.frequent(counts)), 1) < rows;
    List<String> values =
        new ArrayList<>(
            scattered
                ? FEW.choose(column.words().names(), counts, 1)
                : room.choose(column.words().names(), counts, CategoryValues.USUAL));
    boolean rare = covered(values.size(), 1) < rows;
    if (learnsFromGaps && !values.contains("")) {
      values.add("");
    }
    String fill = learnsFromGaps ? "" : values.get(0);
    return new CategoryInput(column.name(), values, fill, List.of(), example, rare ? true : null);
  }

  /** How many rows have one of the most frequent values, counting only values with enough rows. */
  private long covered(int values, int fewestRows) {
    return Arrays.stream(counts)
        .sorted()
        .skip(Math.max(0, counts.length - values))
        .filter(count -> count >= fewestRows)
        .sum();
  }
}
