package io.trainyard.data.table;

import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.column.ListingColumns;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of a table and the cells of its first rows, by which their roles are found.
 *
 * @param columns all of them, as numbers, dates or words
 */
public record TableHead(ProfiledTable table, List<TableColumn> columns, List<List<String>> rows) {
  private static final int MAX_CELLS = 100_000;
  private static final int MIN_ROWS = 10;

  public static TableHead of(ProfiledTable table, UploadOptions options) throws IOException {
    int width = table.layout().width();
    List<List<String>> rows = new ArrayList<>();
    try (DataRows all = table.rows().open()) {
      Row row = new Row();
      while (rows.size() < Math.max(MIN_ROWS, MAX_CELLS / width) && all.read(row)) {
        rows.add(row.texts(width));
      }
    }
    ListingColumns listing = new ListingColumns(table.layout(), table.profiles(), options);
    return new TableHead(table, IntStream.range(0, width).mapToObj(listing::column).toList(), rows);
  }

  public boolean header() {
    return table.layout().header();
  }

  public Stream<String> cells(TableColumn column) {
    return rows.stream().map(row -> row.get(column.index()));
  }

  public long distinct(TableColumn column) {
    return cells(column).distinct().count();
  }

  /** Returns whether most of its cells occur several times. */
  public boolean repeats(TableColumn column) {
    return 2 * distinct(column) <= rows.size();
  }

  /** For how many rows a cell stays the same, on average. */
  public int meanRun(TableColumn column) {
    return rows.size() / (changes(column).cardinality() + 1);
  }

  /** The rows whose cell differs from the one above. */
  public BitSet changes(TableColumn column) {
    List<String> cells = cells(column).toList();
    return rowsWhere(i -> !cells.get(i).equals(cells.get(i - 1)));
  }

  /** The rows whose number is lower than the one above. */
  public BitSet drops(TableColumn column) {
    double[] values = cells(column).mapToDouble(parser(column)::parse).toArray();
    return rowsWhere(i -> values[i] < values[i - 1]);
  }

  private BitSet rowsWhere(IntPredicate holds) {
    return IntStream.range(1, rows.size())
        .filter(holds)
        .collect(BitSet::new, BitSet::set, BitSet::or);
  }

  /** Returns whether at least this fraction of the column's changes go in one direction. */
  public boolean isOrdered(TableColumn column, double share) {
    double[] values = cells(column).mapToDouble(parser(column)::parse).toArray();
    long up = IntStream.range(1, values.length).filter(i -> values[i] > values[i - 1]).count();
    long down = IntStream.range(1, values.length).filter(i -> values[i] < values[i - 1]).count();
    return up + down > 0 && Math.max(up, down) >= share * (up + down);
  }

  /** Returns whether its numbers rise by the same amount in each row, as times do. */
  public boolean counts(TableColumn column) {
    double[] values = cells(column).mapToDouble(parser(column)::parse).toArray();
    double step = (values[values.length - 1] - values[0]) / (values.length - 1);
    return step > 0
        && IntStream.range(1, values.length)
            .allMatch(i -> Math.abs(values[i] - values[i - 1] - step) < step / 4);
  }

  public static boolean isEmpty(TableColumn column) {
    return column.profile().gaps() == column.profile().cells();
  }

  /** Returns NaN for what is missing or no number. */
  public static CellParser parser(TableColumn column) {
    return parser(column, column.unit());
  }

  public static CellParser parser(TableColumn column, Unit unit) {
    NumericColumnFormat syntax = column.syntax();
    return ImportCellReader.numberParser(
        syntax == null ? NumericColumnFormat.DECIMAL_POINT : syntax, column, unit);
  }
}
