package io.trainyard.data.table;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.column.CellShape.Form;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Counts the cells of a category in the training rows, and chooses its inputs. Not thread-safe. */
final class CategoryCounts {
  /** Lists and scattered codes get inputs only for their few most frequent values. */
  private static final CategoryValues FEW = new CategoryValues(10, 10);

  /** A value that this many rows have need not be split into parts. */
  private static final int WELL_KNOWN = 5;

  /** If one of these is a value, an empty cell in new rows stands for it. */
  private static final Set<String> EMPTIED_BY_PANDAS =
      Set.of("None", "NA", "N/A", "n/a", "null", "NULL");

  private final TableColumn column;
  private final Form form;
  private final long[] counts;
  private final PartCounts parts;
  private long rows;

  CategoryCounts(TableColumn column) {
    this.column = column;
    this.form = column.form();
    this.counts = new long[column.words().names().size()];
    this.parts = new PartCounts(form == Form.LIST);
  }

  /** About the most inputs that it has without further words. */
  int usualInputs() {
    return Math.min(counts.length, CategoryValues.USUAL) * (form == Form.PLAIN ? 1 : 2);
  }

  boolean isLarge() {
    return counts.length > CategoryValues.USUAL;
  }

  /**
   * Counts a cell that is no gap.
   *
   * @param word its position among the column's words; negative for another one
   */
  void add(int word, String cell) {
    rows++;
    if (word >= 0) {
      counts[word]++;
    }
    if (form != Form.PLAIN) {
      parts.add(cell);
    }
  }

  CategoryInput input(CategoryValues room, boolean learnsFromGaps, String example) {
    boolean wellKnown = Shares.isNearlyAll(covered(room.frequent(counts), WELL_KNOWN), rows);
    boolean split = form == Form.LIST || !wellKnown;
    List<CellPart> chosen =
        split ? parts.choose(form == Form.LIST ? room.most() : CategoryValues.USUAL) : List.of();
    long withInput = covered(Math.max(CategoryValues.USUAL, room.frequent(counts)), 1);
    boolean scattered = isLarge() && !Shares.reaches(withInput, rows, 10);
    List<String> values =
        new ArrayList<>(
            PartValues.areItems(chosen) || scattered
                ? FEW.choose(column.words().names(), counts, 1)
                : room.choose(
                    column.words().names(), counts, chosen.isEmpty() ? CategoryValues.USUAL : 1));
    boolean rare = covered(values.size(), 1) < rows;
    if (learnsFromGaps && !values.contains("")) {
      values.add("");
    }
    String fill =
        learnsFromGaps
            ? ""
            : values.stream().filter(EMPTIED_BY_PANDAS::contains).findFirst().orElse(values.get(0));
    return new CategoryInput(
        column.name(), values, fill, List.of(), example, chosen, rare ? true : null);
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
