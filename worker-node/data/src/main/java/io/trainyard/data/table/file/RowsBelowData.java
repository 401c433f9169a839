package io.trainyard.data.table.file;

import io.trainyard.data.table.cell.CellKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Holds back rows that may be totals or notes below a table, until another row or the end of the
 * file shows whether they are. Not thread-safe.
 */
final class RowsBelowData {
  /** If more rows in a row look like notes, the table has such rows, and none is a note. */
  private static final int MAX_ROWS = 50;

  /** A footnote mark at the start, a colon, or a sentence of four words or more. */
  private static final Pattern NOTE =
      Pattern.compile(
          "(?s)[*\u2020\u2021\u00A7\u00A9(\\[].*|.*(\uFF1A|:(\\s|/|$)).*|.*\u3002"
              + "|\\S+\\s+\\S+\\s+\\S+\\s.*[.!]");

  private final TableLayout layout;

  private final boolean wideRowsAreData;

  private final Deque<Row> rows = new ArrayDeque<>();

  /** Whether words such as total are ordinary values of this table, as in "total eclipse". */
  private boolean totalsAreValues;

  private boolean afterTotals;
  private boolean notesAreData;
  private int released;

  RowsBelowData(TableLayout layout, SkippedRows skipped) {
    this.layout = layout;
    this.wideRowsAreData = skipped == SkippedRows.SHORT_NOTES;
    this.totalsAreValues = wideRowsAreData || skipped == SkippedRows.NOTES;
  }

  /** Examines the first row, above which there is no data. */
  void start(Row row) {
    if (mayHaveTotals(row)) {
      totalsAreValues = true;
    }
  }

  /**
   * Takes a row if it may stand below all data, or if it shows that the rows before it do not.
   *
   * @param wide whether the row has as many cells as the table
   * @param separate whether an empty line stands above the row
   * @return false if the row is data
   */
  boolean hold(Row row, boolean wide, boolean separate) {
    boolean total = mayHaveTotals(row);
    notesAreData |= rows.size() == MAX_ROWS;
    boolean below =
        rows.size() < MAX_ROWS && (total || (!notesAreData && isNote(row, wide, separate)));
    if (!below && rows.isEmpty()) {
      return false;
    }
    Row kept = new Row();
    kept.swap(row);
    rows.add(kept);
    afterTotals |= total;
    if (!below) {
      release();
    }
    return true;
  }

  /** Returns whether the row has a word such as total, followed by nothing but numbers. */
  private boolean mayHaveTotals(Row row) {
    if (totalsAreValues) {
      return false;
    }
    int first = row.firstFilled();
    if (!TotalsRowDetection.isTotal(row.cell(first))) {
      return false;
    }
    totalsAreValues =
        IntStream.range(first + 1, row.size())
            .anyMatch(column -> CellKind.of(row.cell(column)) == CellKind.WORDS);
    return !totalsAreValues;
  }

  /** Totals stand below all data, so held rows that are followed by data are data, too. */
  private void release() {
    totalsAreValues |= afterTotals;
    afterTotals = false;
    released = rows.size();
  }

  private boolean isNote(Row row, boolean wide, boolean separate) {
    if (wide && (wideRowsAreData || (!afterTotals && row.filled(2) > 1))) {
      return false;
    }
    int first = row.firstFilled();
    if (CellKind.of(row.cell(first)) != CellKind.WORDS) {
      return false;
    }
    if (wide && row.filled(2) > 1) {
      return 2 * row.filled(layout.width()) <= layout.width();
    }
    return separate
        || afterTotals
        || (wide && layout.numeric().get(first))
        || NOTE.matcher(row.cell(first)).matches();
  }

  /** Moves the next row that turned out to be data into the given one; returns false if none is. */
  boolean next(Row row) {
    if (released == 0) {
      return false;
    }
    released--;
    row.swap(rows.remove());
    return true;
  }

  /** Drops the rows that are held back, because the file has ended, and returns their number. */
  int clear() {
    int count = rows.size();
    rows.clear();
    return count;
  }
}
