package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.desktop.shared.runs.RunEntry;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumn.SortType;

/** A column of the runs table that can be sorted. */
final class RunColumn extends TableColumn<RunRow, RunEntry> {
  private final Function<RunEntry, SortValue> sortValue;

  RunColumn(Function<RunEntry, SortValue> sortValue) {
    this.sortValue = sortValue;
    setCellValueFactory(cell -> cell.getValue().entry());
  }

  /**
   * The order in the chosen direction. It computes the value of a row once; the comparator of a
   * table would compute it at each of some 50,000 comparisons.
   */
  Comparator<RunRow> order() {
    Comparator<RunRow> rising = (a, b) -> a.sortValue(sortValue).compareTo(b.sortValue(sortValue));
    return Comparator.comparing((RunRow row) -> row.sortValue(sortValue).isMissing())
        .thenComparing(getSortType() == SortType.DESCENDING ? rising.reversed() : rising);
  }

  /** Returns empty for a column that cannot be filtered by, such as the sparkline of the loss. */
  static Optional<RunField> fieldOf(TableColumn<RunRow, ?> column) {
    return Optional.ofNullable((RunField) column.getUserData());
  }
}
