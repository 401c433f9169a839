package io.trainyard.engine.table.export;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.data.table.cell.CellWords;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Exports a model that was trained on a table. */
public record TableExport(TablePreparation table, Optional<Embedding> embedding)
    implements KindExport {
  private static final int MAX_COLUMNS = 200;
  private static final int MAX_VALUES = 20;
  private static final int LINE_LENGTH = 90;

  @Override
  public OnnxInputs onnx() {
    return new TableInputs(table, embedding.map(step -> new TextInputs((TextEmbedding) step)));
  }

  /**
   * The example program gets the same words for missing values, units and months as an import uses.
   */
  @Override
  public Templates readme() {
    List<InputColumn> inputs = table.inputs();
    int more = inputs.size() - MAX_COLUMNS;
    return Templates.beside(TableExport.class)
        .with("arguments", "MODEL.zip TABLE.csv")
        .with(
            "printedFor",
            table.header()
                ? "row of a CSV file in UTF-8 with a header and without totals or notes"
                : "row of a CSV file in UTF-8 with the columns of the training data, without a"
                    + " header, totals or notes")
        .with("itemSize", table.itemSize())
        .with("columns", inputs.stream().limit(MAX_COLUMNS).map(TableExport::row).toList())
        .withOptional("moreColumns", more > 0 ? more : null)
        .with("example", example())
        .with("gapWords", literals(CellWords.gaps()))
        .with("yesWords", literals(CellWords.yes()))
        .with("noWords", literals(CellWords.no()))
        .with("unitWords", literals(CellWords.units()))
        .with("sameUnits", literals(CellWords.sameUnits()))
        .with("currencyWords", literals(CellWords.currencies()))
        .with("monthNames", literals(CellWords.months()));
  }

  /**
   * Returns Java string literals. They are ASCII, so that the encoding of the source file does not
   * matter.
   */
  private static String literals(List<String> words) {
    StringBuilder code = new StringBuilder();
    int lineStart = 0;
    for (String word : words) {
      boolean full = code.length() - lineStart > LINE_LENGTH;
      code.append(code.length() == 0 ? "" : full ? ",\n      " : ", ");
      lineStart = full ? code.length() : lineStart;
      code.append('"').append(ExampleRowCode.ascii(word.replace("\\", "\\\\"))).append('"');
    }
    return code.toString();
  }

  private static Map<String, Object> row(InputColumn input) {
    return input instanceof NumberInput number
        ? numberRow(number)
        : categoryRow((CategoryInput) input);
  }

  private static Map<String, Object> numberRow(NumberInput input) {
    return Map.of(
        "name", Templates.cell(input.name()),
        "standardised", true,
        "cells", cells(input.syntax()) + zeros(input),
        "mean", input.mean(),
        "deviation", input.deviation(),
        "derived", input.derived().stream().map(TableExport::formula).toList(),
        "fill", ValueText.of(input.fill(), input.syntax()));
  }

  private static Map<String, Object> categoryRow(CategoryInput input) {
    List<String> shown = input.values().stream().limit(MAX_VALUES).map(TableExport::word).toList();
    int more = input.values().size() - MAX_VALUES;
    return Map.of(
        "name",
        Templates.cell(input.name()),
        "standardised",
        false,
        "values",
        String.join(", ", shown),
        "parts",
        input.parts().isEmpty() ? false : input.parts().size(),
        "moreValues",
        more > 0 ? more : false,
        "fill",
        word(input.fill()));
  }

  private static String word(String value) {
    return value.isEmpty() ? "(empty)" : Templates.cell(value);
  }

  private static String formula(DerivedInput input) {
    Feature scale = input.feature("");
    String scaled = " - %s) / %s".formatted(scale.mean(), scale.deviation());
    return switch (input) {
      case GAP -> "1 without a value and otherwise 0";
      case HOUR -> "(hour" + scaled;
      case WEEKDAY -> "(weekday from 1 for Monday" + scaled;
      case DAY -> "(day of the month" + scaled;
      case MONTH -> "(month" + scaled;
    };
  }

  /** Returns the README's note for a column in which dashes or empty cells mean 0. */
  static String zeros(NumberInput input) {
    return switch (input.zeros() == null ? ZeroCells.NONE : input.zeros()) {
      case NONE -> "";
      case CURRENCY_DASHES, DASHES -> "; a dash of accounts is 0";
      case GAPS -> "; a gap is 0";
    };
  }

  private static String cells(NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT -> "numbers";
      case DECIMAL_COMMA -> "numbers with a decimal comma";
      case YES_NO -> "yes or no, which are 1 and 0";
      case DATE_YEAR_FIRST -> "dates with the year first, as seconds since 1970 in UTC";
      case DATE_DAY_FIRST -> "dates with the day first, as seconds since 1970 in UTC";
      case DATE_MONTH_FIRST -> "dates with the month first, as seconds since 1970 in UTC";
      case TIME -> "times, as seconds since midnight";
    };
  }

  /**
   * Returns an invented row as CSV. With a header, it has only the columns that the network was
   * trained on.
   */
  private String example() {
    Map<String, String> examples = new LinkedHashMap<>();
    if (!table.header()) {
      table.columns().forEach(column -> examples.put(column, ""));
    }
    table.inputs().forEach(input -> examples.put(input.name(), Words.safe(input.example())));
    List<String> names = examples.keySet().stream().limit(MAX_COLUMNS).map(Words::safe).toList();
    String row = Csv.line(examples.values().stream().limit(MAX_COLUMNS).toList());
    return ((table.header() ? Csv.line(names) : "") + row).replace("\r", "");
  }
}
