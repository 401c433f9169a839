package io.trainyard.engine.model;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.cell.CellWords;
import io.trainyard.data.table.cell.ValueText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The README of a model that was trained on a table. */
final class TableModelReadme {
  private static final int MAX_COLUMNS = 200;
  private static final int MAX_VALUES = 20;
  private static final int CODE_LINE = 90;

  private static final String COLUMNS =
      """
      ## Columns

      An item is a row of a table with these columns. The network gets %d numbers, in this order:

      | column | cells | the network gets | without a value |
      |---|---|---|---|
      %s%s
      An invented example:

      ```
      %s```
      """;

  private static final String PRINT_CLASS =
      """
      int best = output.argMax(1).getInt(0);
            System.out.println(model.get("labels").get(best).asText() + " " + output.getDouble(0, best));""";

  private TableModelReadme() {}

  static String of(ModelProvenance provenance, TablePreparation table) {
    List<InputColumn> inputs = table.inputs();
    int more = inputs.size() - MAX_COLUMNS;
    String rows =
        inputs.stream().limit(MAX_COLUMNS).map(TableModelReadme::row).collect(Collectors.joining());
    return ReadmeText.start(provenance)
        + COLUMNS.formatted(
            table.itemSize(),
            rows,
            more > 0 ? "\n`provenance.json` has " + more + " more columns.\n" : "",
            example(table))
        + ReadmeText.program(
            provenance,
            "MODEL.zip TABLE.csv",
            table.header()
                ? "row of a CSV file in UTF-8 with a header and without totals or notes"
                : "row of a CSV file in UTF-8 with the columns of the training data, without a"
                    + " header, totals or notes",
            program(new Dl4jAnswerCode(provenance)));
  }

  /** The program knows the same words as an import. */
  private static String program(Dl4jAnswerCode answer) {
    return answer
        .complete(ReadmeText.code("classify-rows.java.txt"), PRINT_CLASS)
        .replace("GAP_WORDS", literals(CellWords.gaps()))
        .replace("YES_WORDS", literals(CellWords.yes()))
        .replace("NO_WORDS", literals(CellWords.no()))
        .replace("UNIT_WORDS", literals(CellWords.units()))
        .replace("MONTH_NAMES", literals(CellWords.months()));
  }

  /** Texts in Java, in ASCII, because Java 17 reads source files in the encoding of the system. */
  private static String literals(List<String> words) {
    StringBuilder code = new StringBuilder();
    int lineStart = 0;
    for (String word : words) {
      boolean full = code.length() - lineStart > CODE_LINE;
      code.append(code.length() == 0 ? "" : full ? ",\n      " : ", ");
      lineStart = full ? code.length() : lineStart;
      code.append('"');
      word.replace("\\", "\\\\")
          .chars()
          .forEach(c -> code.append(c > '~' ? "\\u%04x".formatted(c) : String.valueOf((char) c)));
      code.append('"');
    }
    return code.toString();
  }

  private static String row(InputColumn input) {
    return input instanceof NumberInput number
        ? row(number.name(), cells(number.syntax()), standardised(number), fill(number))
        : row((CategoryInput) input);
  }

  private static String row(CategoryInput input) {
    String values =
        input.values().stream()
            .limit(MAX_VALUES)
            .map(TableModelReadme::safe)
            .collect(Collectors.joining(", "));
    int more = input.values().size() - MAX_VALUES;
    return row(
        input.name(),
        "words",
        "a number for each of these values, 1 for that of the cell and 0 for the others: "
            + values
            + (more > 0 ? " and " + more + " more" : ""),
        safe(input.fill()));
  }

  private static String row(String name, String cells, String numbers, String fill) {
    return "| %s | %s | %s | %s |\n".formatted(safe(name), cells, numbers, fill);
  }

  private static String fill(NumberInput number) {
    return ValueText.of(number.fill(), number.syntax());
  }

  private static String standardised(NumberInput number) {
    return "(value - %s) / %s".formatted(number.mean(), number.deviation());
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

  /** An invented row; with a header, only the columns that the network learned from. */
  private static String example(TablePreparation table) {
    Map<String, String> examples = new LinkedHashMap<>();
    if (!table.header()) {
      table.columns().forEach(column -> examples.put(column, ""));
    }
    table.inputs().forEach(input -> examples.put(input.name(), Words.safe(input.example())));
    List<String> names = examples.keySet().stream().limit(MAX_COLUMNS).map(Words::safe).toList();
    String row = Csv.line(examples.values().stream().limit(MAX_COLUMNS).toList());
    return ((table.header() ? Csv.line(names) : "") + row).replace("\r", "");
  }

  /** Text that cannot end a cell of a Markdown table. */
  private static String safe(String text) {
    return Words.safe(text).replace("|", "\\|");
  }
}
