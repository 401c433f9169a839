package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.data.table.cell.TextLikeness;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnProfile;
import io.trainyard.data.table.column.TextDetection;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.SkippedRows;
import io.trainyard.data.table.file.TableLayout;
import io.trainyard.data.table.file.TableText;
import io.trainyard.data.table.file.TotalsRowDetection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches a new table to the training table of a model, so that its options need not be given
 * again. The new table may still be written in another way.
 */
final class TrainedColumnMatcher {
  /** Makes each line one cell: no text has the unit separator of ASCII. */
  private static final String NO_DELIMITER = "\u001F";

  private static final int EXAMINED_ROWS = 300;

  private final TablePreparation preparation;
  private final List<String> inputs;

  /** The columns that a table without names can have: all, those without the class, the inputs. */
  private final List<List<String>> columnLists;

  TrainedColumnMatcher(TablePreparation preparation) {
    this.preparation = preparation;
    this.inputs = preparation.learnedColumns();
    List<String> withoutClass = new ArrayList<>(preparation.columns());
    withoutClass.remove(preparation.classColumn());
    List<String> learned = new ArrayList<>(inputs);
    learned.sort(
        Comparator.comparingInt(
            name -> preparation.texts().isEmpty() ? 0 : preparation.columns().indexOf(name)));
    this.columnLists = List.of(preparation.columns(), withoutClass, learned);
  }

  /**
   * Detects the layout of a new table. The delimiter of the training table is right if it gives as
   * much that the model knows as the detected one.
   */
  TableLayout detect(TableText text) throws IOException {
    TableLayout cells = detectCells(text);
    return preparation.hasOnlyOneText() && !isTable(text, cells)
        ? LayoutDetection.detect(text, NO_DELIMITER, this::isHeader, preparation.columns())
        : cells;
  }

  /** Whether a file has several columns, and not a text with commas and blanks in each line. */
  private boolean isTable(TableText text, TableLayout layout) throws IOException {
    if (layout.width() == 1 || layout.delimiter().equals(" ")) {
      return false;
    }
    if (layout.delimiter().equals("\t") || (layout.header() && countNames(layout.names()) > 0)) {
      return true;
    }
    LongAdder ragged = new LongAdder();
    try (DataRows rows =
        DataRows.open(text, layout, (line, cells) -> ragged.increment(), SkippedRows.SHORT_NOTES)) {
      Row row = new Row();
      int read = 0;
      while (read < EXAMINED_ROWS && rows.read(row)) {
        read++;
      }
      return read > 1 && ragged.sum() + rows.notes() + layout.notes() == 0;
    }
  }

  private TableLayout detectCells(TableText text) throws IOException {
    TableLayout detected =
        LayoutDetection.detect(text, null, this::isHeader, preparation.columns());
    String delimiter = preparation.delimiter();
    if (delimiter == null || text.delimiter() != null || delimiter.equals(detected.delimiter())) {
      return detected;
    }
    TableLayout trained =
        LayoutDetection.detect(text, delimiter, this::isHeader, preparation.columns());
    // Unsplit lines always pass for the input of a model of texts.
    boolean named = trained.width() == 1 && detected.header() && countNames(detected.names()) > 1;
    return !named && countKnown(text, trained) >= countKnown(text, detected) ? trained : detected;
  }

  /** Rows with totals are skipped unless the model knows such a word as a value. */
  SkippedRows skippedRows() {
    if (!preparation.texts().isEmpty()) {
      return SkippedRows.SHORT_NOTES;
    }
    boolean known =
        preparation.inputs().stream()
            .filter(CategoryInput.class::isInstance)
            .flatMap(input -> ((CategoryInput) input).values().stream())
            .anyMatch(TotalsRowDetection::isTotal);
    return known ? SkippedRows.NOTES : SkippedRows.TOTALS;
  }

  /** Counts the inputs that a table has and, without names, the values in its first row. */
  private long countKnown(TableText text, TableLayout layout) throws IOException {
    long found = IntStream.of(find(layout)).filter(column -> column >= 0).count();
    if (layout.header()) {
      return found;
    }
    try (DataRows rows = DataRows.open(text, layout, (line, cells) -> {}, SkippedRows.NOTES)) {
      Row first = new Row();
      return rows.read(first) ? found + countValues(first.texts(layout.width())) : found;
    }
  }

  /** Returns whether the first row has more names of columns than values of the inputs. */
  private boolean isHeader(List<String> first, boolean detected) {
    if (preparation.header() && columnLists.contains(first)) {
      return true;
    }
    long names = preparation.header() ? countNames(first) : 0;
    long values = countValues(first);
    return names == values ? detected : names > values;
  }

  private long countNames(List<String> row) {
    WordIndex cells = WordIndex.of(row);
    return preparation.columns().stream().filter(name -> cells.find(name) >= 0).count();
  }

  /** Counts the cells that are values of their input, less the words where numbers should be. */
  private long countValues(List<String> row) {
    int[] positions = positions(row.size());
    return IntStream.range(0, positions.length)
        .filter(i -> positions[i] >= 0)
        .mapToLong(i ->
            i < preparation.inputs().size()
                ? vote(preparation.inputs().get(i), CellText.of(row.get(positions[i])))
                : voteForText(row.get(positions[i]), row.size()))
        .sum();
  }

  /** A single word alone in its line is a text, unless it is a usual name of such a column. */
  private static int voteForText(String cell, int width) {
    boolean text =
        TextLikeness.of(cell) != TextLikeness.NAME
            || (width == 1 && !TextDetection.isTextName(cell));
    return text ? 1 : 0;
  }

  private static int vote(InputColumn input, CellText cell) {
    if (input instanceof NumberInput number) {
      boolean known = !Double.isNaN(CellParser.of(number.syntax()).parse(cell));
      return known ? 1 : CellKind.of(cell) == CellKind.WORDS ? -1 : 0;
    }
    return new CategoryCells(((CategoryInput) input).words()).parse(cell) >= 0 ? 1 : 0;
  }

  /** Where the inputs are in a table without names; empty if it has other columns. */
  private int[] positions(int width) {
    return columnLists.stream()
        .filter(columns -> columns.size() == width)
        .findFirst()
        .map(WordIndex::of)
        .map(columns -> inputs.stream().mapToInt(columns::find).toArray())
        .orElse(new int[0]);
  }

  /**
   * Finds the column of each input: by name or, if one of the tables has no names, by position. -1
   * stands for a missing one.
   */
  int[] find(TableLayout layout) {
    int[] byName = layout.find(inputs);
    boolean named =
        layout.header()
            && !(preparation.hasOnlyOneText() && layout.width() == 1)
            && (preparation.header() || IntStream.of(byName).allMatch(column -> column >= 0));
    int[] byPosition = named ? byName : positions(layout.width());
    int[] found = byPosition.length == 0 ? byName : byPosition;
    return preparation.hasOnlyOneText() && found[0] < 0 ? new int[] {textByName(layout)} : found;
  }

  /** The only column with a usual name for texts, or -1. */
  private static int textByName(TableLayout layout) {
    int[] named =
        IntStream.range(0, layout.width())
            .filter(column -> TextDetection.isTextName(layout.names().get(column)))
            .toArray();
    return named.length == 1 ? named[0] : -1;
  }

  /**
   * Returns how each input is written in a new table; null for words. Where the cells leave it
   * open, a table in the same format as the training table is read like that one, and any other
   * like a new dataset.
   *
   * @param found the column of each input in the new table
   */
  @Nullable NumericColumnFormat[] syntaxes(ProfiledTable table, int[] found, DateOrder dates) {
    boolean alike = isWrittenAlike(table, found);
    boolean comma = ColumnDetection.suggestDecimalComma(table.layout(), table.profiles());
    @Nullable NumericColumnFormat[] syntaxes = new NumericColumnFormat[preparation.inputs().size()];
    for (int i = 0; i < syntaxes.length; i++) {
      NumericColumnFormat trained = PredictionRowPreparer.syntax(preparation.inputs().get(i));
      syntaxes[i] =
          found[i] < 0 || trained == null
              ? trained
              : ColumnDetection.syntaxIn(
                  table.profiles().get(found[i]),
                  dates.applyTo(
                      hasOtherDates(i, table.profiles().get(found[i]))
                          ? NumericColumnFormat.DATE_DAY_FIRST
                          : trained),
                  alike ? trained == NumericColumnFormat.DECIMAL_COMMA : comma);
    }
    return syntaxes;
  }

  /** A spreadsheet that turns 3/4/2026 into a date with points puts the day first. */
  private boolean hasOtherDates(int input, ColumnProfile column) {
    return preparation.inputs().get(input) instanceof NumberInput date
        && date.syntax() == NumericColumnFormat.DATE_MONTH_FIRST
        && date.example().contains("/")
        && ColumnDetection.hasDatesWithPoints(column);
  }

  private boolean isWrittenAlike(ProfiledTable table, int[] found) {
    long agreeing = 0;
    for (int i = 0; i < preparation.inputs().size(); i++) {
      NumericColumnFormat trained = PredictionRowPreparer.syntax(preparation.inputs().get(i));
      if (found[i] >= 0 && trained != null) {
        agreeing += ColumnDetection.agreement(table.profiles().get(found[i]), trained);
      }
    }
    return agreeing >= 0 && Objects.equals(preparation.delimiter(), table.delimiter());
  }
}
