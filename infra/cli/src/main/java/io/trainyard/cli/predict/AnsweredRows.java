package io.trainyard.cli.predict;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The first rows of a table with predictions, as many as fit on a screen.
 *
 * @param columns all columns; the last two are the prediction and its probability
 * @param total how many rows the table has
 */
record AnsweredRows(List<String> columns, List<List<String>> first, long total) {
  private static final int SHOWN_ROWS = 15;
  private static final int SHOWN_COLUMNS = 4;
  private static final int ANSWER_COLUMNS = 2;

  static AnsweredRows read(Path csv) throws IOException {
    try (BufferedReader file = Files.newBufferedReader(csv)) {
      List<String> columns = Csv.read(file).orElse(List.of("", ""));
      List<List<String>> first = new ArrayList<>();
      long total = 0;
      for (var row = Csv.read(file); row.isPresent(); row = Csv.read(file)) {
        total++;
        if (first.size() < SHOWN_ROWS) {
          first.add(row.get());
        }
      }
      return new AnsweredRows(columns, first, total);
    }
  }

  /** A table with the columns that show a person which row is which. */
  Table toTable(@Nullable Preparation preparation) {
    List<Integer> shown = shownColumns(preparation);
    List<String> titles = new ArrayList<>(List.of(">ROW"));
    shown.forEach(column -> titles.add("~" + columns.get(column)));
    titles.addAll(List.of("~PREDICTION", ">PROBABILITY"));
    Table table = new Table(titles.toArray(String[]::new));
    for (int i = 0; i < first.size(); i++) {
      List<String> row = first.get(i);
      List<String> cells = new ArrayList<>(List.of(Integer.toString(i + 1)));
      shown.forEach(column -> cells.add(shown(row.get(column))));
      cells.add(row.get(columns.size() - ANSWER_COLUMNS));
      cells.add(percent(row.get(columns.size() - 1)));
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  /** A cell on one line, and without the apostrophe that only spreadsheets need. */
  private static String shown(String cell) {
    String rest = cell.isEmpty() ? cell : cell.substring(1);
    return (Csv.asText(rest).equals(cell) ? rest : cell).replace('\n', ' ');
  }

  private static String percent(String probability) {
    return probability.isEmpty() ? "" : QuantityFormat.percent(Double.parseDouble(probability));
  }

  /**
   * The class, if the table has it, then columns that the model does not use, such as names and
   * ids, then others; in the order of the table.
   */
  private List<Integer> shownColumns(@Nullable Preparation preparation) {
    List<String> original = columns.subList(0, columns.size() - ANSWER_COLUMNS);
    Set<String> wanted = new LinkedHashSet<>();
    if (preparation instanceof TablePreparation table) {
      if (table.classColumn() != null) {
        wanted.add(table.classColumn());
      }
      table.texts().forEach(text -> wanted.add(text.name()));
      List<String> inputs = table.inputs().stream().map(InputColumn::name).toList();
      original.stream().filter(name -> !inputs.contains(name)).forEach(wanted::add);
    }
    wanted.addAll(original);
    wanted.retainAll(original);
    List<String> chosen = wanted.stream().limit(SHOWN_COLUMNS).toList();
    return IntStream.range(0, original.size())
        .filter(column -> chosen.contains(original.get(column)))
        .boxed()
        .toList();
  }

  /** Says how to get the other rows, if there are any. */
  Optional<String> more() {
    long hidden = total - first.size();
    return hidden == 0
        ? Optional.empty()
        : Optional.of(
            "... and %s more rows. `-o answers.csv` saves all of them."
                .formatted(QuantityFormat.count(hidden)));
  }
}
