package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.ColumnImportance;
import java.util.List;
import java.util.Locale;

/** The permutation importance of a table's columns, the most important one first. */
record ColumnSection(List<ColumnImportance> all, boolean ofNumber) {
  private static final int MAX_COLUMNS = 15;

  int total() {
    return all.size();
  }

  boolean hasMore() {
    return all.size() > MAX_COLUMNS;
  }

  List<Bar> bars() {
    List<ColumnImportance> shown = all.stream().limit(MAX_COLUMNS).toList();
    double end =
        shown.stream().mapToDouble(column -> column.loss() + column.noise()).max().orElseThrow();
    return shown.stream().map(column -> bar(column, end)).toList();
  }

  private Bar bar(ColumnImportance column, double end) {
    double loss = column.loss();
    double noise = column.noise();
    return Bar.of(
        column.column(), text(loss), !column.matters(), end, loss, loss - noise, loss + noise);
  }

  /** Rounds all values at the third digit of the largest one; further digits would be noise. */
  private String text(double loss) {
    double largest = all.get(0).loss();
    double unit = largest > 0 ? Math.pow(10, Math.floor(Math.log10(largest)) - 2) : 1;
    return ofNumber
        ? Words.amount(Math.rint(loss / unit) * unit)
        : String.format(Locale.ROOT, "%.1f points", 100 * loss);
  }
}
