package io.trainyard.cli.predict;

import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.label.AnsweredTable;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelInputs;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The first rows of a table with predictions, as many as fit on a screen. */
record AnsweredRows(AnsweredTable answers) {
  static final int SHOWN_ROWS = 15;
  private static final int SHOWN_COLUMNS = 4;

  /** A line for each of the first rows that is unfamiliar or has no prediction. */
  List<String> remarks() {
    List<List<String>> first = answers.first();
    int mark = answers.mark();
    return IntStream.range(0, first.size())
        .filter(i -> first.get(i).get(mark - 1).isEmpty() || answers.isUnfamiliar(first.get(i)))
        .mapToObj(i -> "Row " + (i + 1) + ": " + first.get(i).get(mark + 1))
        .toList();
  }

  /** A table with the columns that show a person which row is which. */
  Table toTable(ModelInputs model) {
    Preparation preparation = model.preparation();
    LabelType label = LabelType.of(model);
    LabelPresenter presenter = LabelPresenter.of(label.kind());
    List<String> columns = answers.columns();
    int given = answers.mark() - label.answerColumns(1).size();
    List<Integer> shown = shownColumns(preparation, columns.subList(0, given));
    List<String> titles = new ArrayList<>(List.of(">ROW"));
    // Times differ in their last digits, which a shortened column would lose.
    Set<String> whole = preparation == null ? Set.of() : preparation.timeColumns();
    shown.stream()
        .map(columns::get)
        .forEach(name -> titles.add(whole.contains(name) ? name : "~" + name));
    titles.addAll(presenter.answerTitles());
    Table table = new Table(titles.toArray(String[]::new));
    for (int i = 0; i < answers.first().size(); i++) {
      List<String> row = answers.first().get(i);
      List<String> cells = new ArrayList<>(List.of(Integer.toString(i + 1)));
      shown.forEach(column -> cells.add(row.get(column).replace('\n', ' ')));
      cells.addAll(presenter.answerCells(answers.answer(row, presenter.answerTitles().size())));
      table.row(cells.toArray(String[]::new));
    }
    return table;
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
    long hidden = answers.total() - answers.first().size();
    return hidden == 0
        ? Optional.empty()
        : Optional.of(
            "... and %s more rows. `-o answers.csv` saves all of them."
                .formatted(QuantityFormat.count(hidden)));
  }
}
