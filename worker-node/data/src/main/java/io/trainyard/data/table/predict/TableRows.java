package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.TableWarnings;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.column.ColumnProfile;
import io.trainyard.data.table.column.ColumnWarnings;
import io.trainyard.data.table.column.ListingColumns;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.SkippedRows;
import io.trainyard.data.table.file.TableText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * The rows of any table file, one at a time, for predictions. Closing it deletes what was unpacked.
 * Blocking; not thread-safe.
 */
public final class TableRows implements Closeable {
  private final ProfiledTable table;
  private final Row row = new Row();

  /**
   * Opened by the first {@link #next}, so that a table in each of many folders keeps no file open.
   */
  private @Nullable DataRows rows;

  private TableRows(ProfiledTable table) {
    this.table = table;
  }

  /**
   * Opens a file and reads it once to find out how its cells are written. Throws INVALID_DATASET if
   * it is no table.
   *
   * @param folder for the text of compressed files and spreadsheets
   * @param column one that the table is expected to have, if any
   */
  public static TableRows openWith(DatasetFile file, Path folder, @Nullable String column)
      throws IOException {
    List<String> names = column == null ? List.of() : List.of(column);
    // Roboflow's header can have only numbers after its first cell, such as the values of coins.
    LayoutDetection.HeaderRule header = (first, detected) -> detected || first.contains("filename");
    return new TableRows(
        ProfiledTable.openForPrediction(
            file,
            folder,
            text -> LayoutDetection.detect(text, null, header, names),
            SkippedRows.TOTALS));
  }

  /** Opens a file with rows for a model, and reads it like the model's training table. */
  public static TableRows open(DatasetFile file, Path folder, TablePreparation preparation)
      throws IOException {
    TrainedColumnMatcher trained = new TrainedColumnMatcher(preparation);
    return new TableRows(
        ProfiledTable.openForPrediction(file, folder, trained::detect, trained.skippedRows()));
  }

  /** The names of the columns; without a header their numbers, counted from 1. */
  public List<String> columns() {
    return table.layout().names();
  }

  /**
   * Returns a preparer that understands the cells of this file, such as its decimal commas.
   *
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if the file has none of
   *     the columns
   */
  public PredictionRowPreparer preparer(TablePreparation preparation, DateOrder dates) {
    List<InputColumn> inputs = preparation.inputs();
    TrainedColumnMatcher trained = new TrainedColumnMatcher(preparation);
    List<String> learned = preparation.learnedColumns();
    int[] found = trained.find(table.layout());
    if (IntStream.of(found).allMatch(column -> column < 0)) {
      throw DatasetErrors.invalidFile(
          "The table has none of the columns that the model learned from, such as %s."
              .formatted(learned.get(0)));
    }
    List<String> names = new ArrayList<>();
    List<String> meanings = new ArrayList<>(table.text().warnings());
    meanings.addAll(TableWarnings.skippedLines(table.skippedBelowHeader()));
    @Nullable NumericColumnFormat[] syntaxes = trained.syntaxes(table, found, dates);
    for (int i = 0; i < found.length; i++) {
      int column = found[i];
      names.add(column < 0 ? learned.get(i) : columns().get(column));
    }
    for (int i = 0; i < inputs.size(); i++) {
      int column = found[i];
      NumericColumnFormat known = PredictionRowPreparer.syntax(inputs.get(i));
      NumericColumnFormat syntax = syntaxes[i];
      if (dates == DateOrder.AS_TRAINED && column >= 0 && known != null && known.isDate()) {
        ColumnProfile profile = table.profiles().get(column);
        SwappedDates.check(names.get(i), profile.someTexts());
        if (syntax != null && syntax != known) {
          meanings.addAll(ColumnWarnings.ofDateOrder(profile, column, names.get(i), syntax));
        }
      }
    }
    return new PredictionRowPreparer(preparation, names, syntaxes, meanings);
  }

  List<String> lacking(TablePreparation preparation) {
    int[] found = new TrainedColumnMatcher(preparation).find(table.layout());
    return IntStream.range(0, found.length)
        .filter(i -> found[i] < 0)
        .mapToObj(preparation.learnedColumns()::get)
        .toList();
  }

  /**
   * Reads a column as the import reads a label that is a number; null if it has no numbers.
   *
   * @param unit null for that of the column
   */
  public @Nullable ToDoubleFunction<String> numbers(int index, @Nullable Unit unit) {
    TableColumn column = new ListingColumns(table.layout(), table.profiles()).column(index);
    return column.use() == ColumnUse.NUMBER
        ? TableHead.parser(column.asNumberLabel(), unit == null ? column.unit() : unit)::parse
        : null;
  }

  /** The names of the columns with numbers, except ids. */
  public List<String> numberColumns() {
    return new ListingColumns(table.layout(), table.profiles()).numbers();
  }

  /**
   * Returns how to read a column as a label that is a number; empty if it has classes.
   *
   * @param kind null for what the cells suggest
   */
  public Optional<CellParser> numberLabel(String column, @Nullable LabelKind kind) {
    TableColumn label = new ListingColumns(table.layout(), table.profiles()).label(column, kind);
    return label.syntax() == null ? Optional.empty() : Optional.of(TableHead.parser(label));
  }

  /** Returns the next row as texts by column name, or empty after the last one. */
  public Optional<Map<String, String>> next() throws IOException {
    if (rows == null) {
      rows = table.rows().open();
    }
    if (!rows.read(row)) {
      return Optional.empty();
    }
    Map<String, String> cells = new LinkedHashMap<>();
    for (int column = 0; column < columns().size(); column++) {
      cells.put(columns().get(column), row.cell(column).toString());
    }
    return Optional.of(cells);
  }

  /** Passes on the cells of all rows, from the first one and as often as it is called. */
  public void forEach(TableText.Rows out) throws IOException {
    table.forEach(out);
  }

  /** The line on which the latest row starts. */
  public long line() {
    return row.line();
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(rows, table);
  }
}
