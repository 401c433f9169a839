package io.trainyard.data.table;

import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Dashes;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the inputs of the network stand in a file, and how they are written there. Not thread-safe.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ImportCellReader(int[] positions, CellParser[] parsers) {

  static ImportCellReader of(List<TableColumn> inputs) {
    return new ImportCellReader(
        inputs.stream().mapToInt(TableColumn::index).toArray(),
        inputs.stream().map(input -> parser(input, input.syntax())).toArray(CellParser[]::new));
  }

  /**
   * Returns a reader for the same inputs in another file.
   *
   * @param positions the column of each input in that file
   */
  static ImportCellReader in(ProfiledTable table, List<TableColumn> inputs, int[] positions) {
    CellParser[] parsers = new CellParser[positions.length];
    for (int i = 0; i < positions.length; i++) {
      TableColumn input = inputs.get(i);
      NumericColumnFormat trained = input.syntax();
      parsers[i] =
          parser(
              input,
              trained == null
                  ? null
                  : ColumnDetection.syntaxIn(table.profiles(), positions[i], trained));
    }
    return new ImportCellReader(positions, parsers);
  }

  private static CellParser parser(TableColumn input, @Nullable NumericColumnFormat syntax) {
    return syntax == null ? input.words() : numberParser(syntax, input, input.unit());
  }

  /** Returns a parser for the numbers of a column that converts them to a unit. */
  public static CellParser numberParser(NumericColumnFormat syntax, TableColumn column, Unit unit) {
    return unit.converting(numberParser(syntax, column.gapNumbers(), column.zeros()));
  }

  /** A parser that returns NaN for numbers that stand for missing values. */
  public static CellParser numberParser(
      NumericColumnFormat syntax, List<Double> gapNumbers, ZeroCells zeros) {
    CellParser parser = Dashes.asZero(zeros, CellParser.of(syntax));
    if (gapNumbers.isEmpty()) {
      return parser;
    }
    return text -> {
      double value = parser.parse(text);
      return gapNumbers.contains(value) ? Double.NaN : value;
    };
  }

  int size() {
    return positions.length;
  }

  int position(int input) {
    return positions[input];
  }

  /** Writes the value of each input: a number, the position of a word, or NaN for a gap. */
  void read(Row row, ByteBuffer into) {
    for (int input = 0; input < positions.length; input++) {
      into.putDouble(parsers[input].parse(row.cell(positions[input])));
    }
  }
}
