package io.trainyard.cli.predict;

import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.label.LabelPresenters;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.label.ClassColumns;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.Remarks;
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
 * @param columns all columns; the last ones are the answer, and then those of {@link Remarks}
 * @param total how many rows the table has
 * @param unanswered how many of them have no prediction
 */
record AnsweredRows(List<String> columns, List<List<String>> first, long total, int unanswered) {
  private static final int SHOWN_ROWS = 15;
  private static final int SHOWN_COLUMNS = 4;
  private static final int REMARK_COLUMNS = 2;

  static AnsweredRows read(Path csv) throws IOException {
    try (BufferedReader file = Files.newBufferedReader(csv)) {
      List<String> columns =
          ClassColumns.before(plain(Csv.read(file).orElse(List.of("", "", "", ""))));
      List<List<String>> first = new ArrayList<>();
      long total = 0;
      int unanswered = 0;
      for (var row = Csv.read(file); row.isPresent(); row = Csv.read(file)) {
        total++;
        List<String> cells = row.get().subList(0, columns.size());
        unanswered += isUnanswered(cells) ? 1 : 0;
        if (first.size() < SHOWN_ROWS) {
          first.add(plain(cells));
        }
      }
      return new AnsweredRows(columns, first, total, unanswered);
    }
  }

  private static boolean isUnanswered(List<String> row) {
    return row.get(row.size() - REMARK_COLUMNS - 1).isEmpty();
  }

  /** A line for each of the first rows that is unfamiliar or has no prediction. */
  List<String> remarks() {
    int mark = columns.size() - REMARK_COLUMNS;
    return IntStream.range(0, first.size())
        .filter(
            i -> isUnanswered(first.get(i)) || first.get(i).get(mark).equals(Remarks.cell(true)))
        .mapToObj(i -> "Row " + (i + 1) + ": " + first.get(i).get(mark + 1))
        .toList();
  }

  /** A table with the columns that show a person which row is which. */
  Table toTable(ModelInputs model) {
    Preparation preparation = model.anyPreparation();
    LabelType label = LabelType.of(model);
    LabelPresenter presenter = LabelPresenters.of(label.kind());
    int end = columns.size() - REMARK_COLUMNS;
    int own = end - presenter.answerTitles().size();
    int given = end - label.answerColumns(1).size();
    List<Integer> shown = shownColumns(preparation, columns.subList(0, given));
    List<String> titles = new ArrayList<>(List.of(">ROW"));
    // Times differ in their last digits, which a shortened column would lose.
    Set<String> whole = preparation == null ? Set.of() : preparation.timeColumns();
    shown.stream()
        .map(columns::get)
        .forEach(name -> titles.add(whole.contains(name) ? name : "~" + name));
    titles.addAll(presenter.answerTitles());
    Table table = new Table(titles.toArray(String[]::new));
    for (int i = 0; i < first.size(); i++) {
      List<String> row = first.get(i);
      List<String> cells = new ArrayList<>(List.of(Integer.toString(i + 1)));
      shown.forEach(column -> cells.add(row.get(column).replace('\n', ' ')));
      cells.addAll(presenter.answerCells(row.subList(own, end)));
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  /** The cells without the apostrophes that only spreadsheets need. */
  private static List<String> plain(List<String> cells) {
    return cells.stream().map(Csv::withoutApostrophe).toList();
  }

  /** The columns that name a row best, then others; in the order of the table. */
  private List<Integer> shownColumns(@Nullable Preparation preparation, List<String> original) {
    Set<String> wanted = new LinkedHashSet<>();
    if (preparation != null) {
      wanted.addAll(preparation.namingColumns(original));
    }
    wanted.addAll(original);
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
