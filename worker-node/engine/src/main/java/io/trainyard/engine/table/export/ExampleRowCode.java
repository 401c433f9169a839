package io.trainyard.engine.table.export;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.InventedExamples;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes the invented example row as the source text of a program. Names and values may contain any
 * character.
 */
public final class ExampleRowCode {
  private static final int LINE_LENGTH = 100;
  private static final int LAST_ASCII = 126;
  private static final int EXAMPLES_PER_TYPE = 2;

  private ExampleRowCode() {}

  /**
   * Returns the columns that the example fills. In a wide table, the programs leave the others
   * empty.
   */
  public static List<InputColumn> filledColumns(TablePreparation table) {
    return ColumnInputs.isSeparate(table)
        ? table.inputs()
        : Stream.of(NumberInput.class, CategoryInput.class)
            .flatMap(kind -> ColumnInputs.only(kind, table).limit(EXAMPLES_PER_TYPE))
            .map(InputColumn.class::cast)
            .toList();
  }

  /** Returns the entries of a Python dict or a JavaScript object. */
  static String pairs(List<InputColumn> columns) {
    return wrapped(columns, column -> text(column.name()) + ": " + value(column));
  }

  /**
   * Returns Java array literals. They are ASCII, so that the encoding of the source file does not
   * matter.
   */
  static String javaArrays(List<InputColumn> columns) {
    return wrapped(
        columns, column -> "{" + ascii(text(column.name()) + ", " + value(column)) + "}");
  }

  /** Returns the arguments of Java's {@code Map.of}. */
  static String javaArguments(List<InputColumn> columns) {
    return wrapped(columns, column -> ascii(text(column.name()) + ", " + value(column)));
  }

  private static String wrapped(List<InputColumn> columns, Function<InputColumn, String> cell) {
    StringBuilder all = new StringBuilder();
    int lineStart = 0;
    for (InputColumn column : columns) {
      String next = cell.apply(column);
      if (all.length() > 0) {
        boolean full = all.length() - lineStart + next.length() > LINE_LENGTH;
        all.append(full ? ",\n    " : ", ");
        lineStart = full ? all.length() : lineStart;
      }
      all.append(next);
    }
    return all.toString();
  }

  private static String value(InputColumn column) {
    if (column instanceof CategoryInput category) {
      return text(InventedExamples.valueOf(category));
    }
    String number =
        BigDecimal.valueOf(InventedExamples.valueOf((NumberInput) column)).toPlainString();
    return number.contains(".") ? number : number + ".0";
  }

  /**
   * Returns a string literal. Backticks are escaped, because three of them would end the code block
   * in the README. {@code Json} is not used, because it writes an emoji as two escapes that Python
   * does not join.
   */
  public static String text(String value) {
    return ("\"" + new String(JsonStringEncoder.getInstance().quoteAsString(value)) + "\"")
        .replace("`", "\\u0060");
  }

  public static String ascii(String source) {
    StringBuilder ascii = new StringBuilder();
    for (int i = 0; i < source.length(); i++) {
      char c = source.charAt(i);
      ascii.append(c > LAST_ASCII ? "\\u%04x".formatted((int) c) : String.valueOf(c));
    }
    return ascii.toString();
  }
}
