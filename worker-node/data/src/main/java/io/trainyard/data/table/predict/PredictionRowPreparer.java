package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.table.ImportCellReader;
import io.trainyard.data.table.RowPreparer;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.cell.Dashes;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.data.table.cell.EpochTime;
import io.trainyard.data.table.cell.TextCells;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.cell.ValueText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns rows into items, exactly as the import did with the training data. Not thread-safe. */
public final class PredictionRowPreparer {

  private static final int USUAL_DEVIATIONS = 4;

  private final List<InputColumn> inputs;
  private final List<TextColumn> texts;
  private final List<String> names;
  private final List<Unit> units;
  private final List<CellParser> parsers;
  private final RowPreparer preparer;
  private final List<String> meanings;
  private final boolean answersWithRange;
  private final PredictionRowNotes notes = new PredictionRowNotes();

  /**
   * A row whose notes do not count yet.
   *
   * @param sentences about its cells that were unreadable or filled
   */
  record Encoded(ItemContent content, PredictionRowNotes notes, List<String> sentences) {}

  /** Encodes rows whose cells are written like those of the training data. */
  public PredictionRowPreparer(TablePreparation preparation) {
    this(preparation, DateOrder.AS_TRAINED);
  }

  PredictionRowPreparer(TablePreparation preparation, DateOrder dates) {
    this(
        preparation,
        preparation.learnedColumns(),
        preparation.inputs().stream()
            .map(input ->
                input instanceof NumberInput number ? dates.applyTo(number.syntax()) : null)
            .toArray(NumericColumnFormat[]::new),
        List.of());
  }

  /**
   * Encodes the rows of a file.
   *
   * @param names what the column of each input and text is called in the file
   * @param syntaxes how each input is written in the file; null for words
   * @param meanings what cells with two meanings were taken for, one sentence each
   */
  PredictionRowPreparer(
      TablePreparation preparation,
      List<String> names,
      @Nullable NumericColumnFormat[] syntaxes,
      List<String> meanings) {
    this.meanings = meanings;
    this.answersWithRange = !LabelKind.of(preparation).hasClasses();
    this.inputs = preparation.inputs();
    this.texts = preparation.texts();
    this.names = names;
    this.preparer = new RowPreparer(preparation);
    this.units = inputs.stream().map(PredictionRowPreparer::unit).toList();
    this.parsers =
        IntStream.range(0, inputs.size())
            .mapToObj(i -> units.get(i).converting(parser(inputs.get(i), syntaxes[i])))
            .toList();
  }

  static @Nullable NumericColumnFormat syntax(InputColumn input) {
    return input instanceof NumberInput number ? number.syntax() : null;
  }

  /** The example of a column shows its unit. */
  private static Unit unit(InputColumn input) {
    return input instanceof NumberInput number && number.syntax().isNumber()
        ? Unit.of(input.name(), Unit.signOf(input.example()))
        : Unit.NONE;
  }

  private static CellParser parser(InputColumn input, @Nullable NumericColumnFormat syntax) {
    if (input instanceof NumberInput number && syntax != null) {
      CellParser gaps = CellParser.of(NumericColumnFormat.DECIMAL_POINT);
      return new RewrittenNumbers(
          number,
          ImportCellReader.numberParser(
              syntax, input.gaps().stream().map(gaps::parse).toList(), Dashes.zerosOf(number)));
    }
    return new RewrittenWords(((CategoryInput) input).values());
  }

  /**
   * Encodes a row.
   *
   * @param row cells by column name, in any order and letter case. Texts are parsed, numbers and
   *     truth values are taken as they are. What is missing or null is filled; other columns are
   *     ignored.
   */
  public ItemContent encode(Map<String, ? extends @Nullable Object> row) {
    return finish(start(row));
  }

  ItemContent finish(Encoded row) {
    notes.addRow(row.notes());
    return row.content();
  }

  /** Changes nothing, so several threads may call it at once. */
  Encoded start(Map<String, ? extends @Nullable Object> row) {
    PredictionRowNotes ofRow = new PredictionRowNotes();
    @Nullable Object[] cells = cells(row, ofRow);
    double[] values = new double[inputs.size()];
    for (int i = 0; i < values.length; i++) {
      Object cell = cells[i];
      values[i] =
          cell == null ? Double.NaN : usable(inputs.get(i), cell, value(i, cell, ofRow), ofRow);
      if (Double.isNaN(values[i])) {
        ofRow.addFilled(inputs.get(i));
        if (answersWithRange) {
          ofRow.checkRangeOfGap(inputs.get(i));
        }
      }
    }
    List<String> cutTexts =
        IntStream.range(0, texts.size())
            .mapToObj(i -> text(texts.get(i), cells[inputs.size() + i], ofRow))
            .toList();
    return new Encoded(
        new ItemContent(
            preparer.encode(values, i -> written(Objects.requireNonNull(cells[i])), cutTexts),
            cutTexts),
        ofRow,
        ofRow.sentences());
  }

  private @Nullable Object[] cells(
      Map<String, ? extends @Nullable Object> row, PredictionRowNotes ofRow) {
    @Nullable Object[] cells = new Object[names.size()];
    Map<String, Object> folded = null;
    for (int i = 0; i < cells.length; i++) {
      String name = names.get(i);
      cells[i] = row.get(name);
      if (cells[i] == null && !row.containsKey(name)) {
        folded = folded == null ? fold(row) : folded;
        cells[i] = folded.get(name.toLowerCase(Locale.ROOT));
        if (i < inputs.size() && !folded.containsKey(name.toLowerCase(Locale.ROOT))) {
          ofRow.addMissing(inputs.get(i));
          continue;
        }
      }
      if (cells[i] == null && i < inputs.size() && gapsAreZero(inputs.get(i))) {
        cells[i] = 0;
      }
    }
    return cells;
  }

  private static boolean gapsAreZero(InputColumn input) {
    return input instanceof NumberInput number && number.zeros() == ZeroCells.GAPS;
  }

  private String text(TextColumn column, @Nullable Object cell, PredictionRowNotes ofRow) {
    String text = cell == null ? "" : TextCells.of(written(cell));
    String cut = TextSlots.cut(text, column.bytes());
    ofRow.checkText(column, text, cut);
    return cut;
  }

  private static String written(Object cell) {
    return cell instanceof Number known ? ValueText.of(known.doubleValue(), null) : cell.toString();
  }

  private static Map<String, Object> fold(Map<String, ? extends @Nullable Object> row) {
    Map<String, Object> folded = new HashMap<>();
    row.forEach((name, cell) -> folded.put(name.strip().toLowerCase(Locale.ROOT), cell));
    return folded;
  }

  /** A number that no network can compute with counts as missing. */
  private double usable(InputColumn input, Object cell, double value, PredictionRowNotes ofRow) {
    if (input instanceof NumberInput number
        && Math.abs(value - number.mean()) > RowPreparer.FARTHEST * number.deviation()) {
      ofRow.addUnknown(input, CellText.of(cell.toString()));
      return Double.NaN;
    }
    return value;
  }

  private double value(int input, Object cell, PredictionRowNotes ofRow) {
    boolean number = inputs.get(input) instanceof NumberInput;
    if (number && cell instanceof Number known) {
      checkPercentage((NumberInput) inputs.get(input), known.doubleValue(), "");
      return number((NumberInput) inputs.get(input), known.doubleValue());
    }
    if (number && cell instanceof Boolean truth) {
      return truth ? 1 : 0;
    }
    String text = written(cell);
    CellText parsed = CellText.of(text);
    units.get(input).check(inputs.get(input).name(), parsed, ErrorCode.INVALID_ITEM);
    double value = parsers.get(input).parse(parsed);
    if (!number && value == CategoryCells.OTHER) {
      preparer
          .unknown(input, parsed.toString())
          .ifPresent(unknown -> ofRow.addUnknown(inputs.get(input), unknown));
      if (answersWithRange) {
        ofRow.checkRange(inputs.get(input));
      }
    } else if (Double.isNaN(value) && number) {
      ofRow.addUnknown(inputs.get(input), parsed);
    } else if (inputs.get(input) instanceof NumberInput known) {
      checkPercentage(known, value, text);
      ofRow.checkZone(known, text);
    }
    return value;
  }

  /**
   * Spreadsheets save 12 % as 0.12, so such a number is refused if the column has room for both.
   */
  private static void checkPercentage(NumberInput input, double value, String text) {
    boolean share = Math.abs(value) < 1 && value != 0 && Unit.signOf(text).isEmpty();
    if (share
        && input.example().contains("%")
        && Math.abs(100 * value - input.mean()) <= USUAL_DEVIATIONS * input.deviation()) {
      throw new TrainyardException(
          ErrorCode.INVALID_ITEM,
          ImportNote.CELL_SHARE_OR_PERCENT.sentence(input.name(), ValueText.of(value, null)));
    }
  }

  /** A number can also be a gap such as -999, or a date such as 20260324. */
  private static double number(NumberInput input, double value) {
    if (!Double.isFinite(value) || input.gaps().contains(ValueText.of(value, null))) {
      return Double.NaN;
    }
    if (!input.syntax().isDate()) {
      return value;
    }
    double seconds = CellParser.of(input.syntax()).parse(ValueText.of(value, null));
    return Double.isNaN(seconds) ? EpochTime.seconds(value) : seconds;
  }

  /**
   * What people should know about the rows so far, one sentence each: dates with two meanings,
   * missing columns, filled cells, words that the training data did not have, and texts that should
   * be numbers.
   */
  public List<String> notes() {
    List<String> all = new ArrayList<>(meanings);
    all.addAll(notes.sentences());
    return all;
  }
}
