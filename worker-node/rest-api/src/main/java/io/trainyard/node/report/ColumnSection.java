package io.trainyard.node.report;

import io.trainyard.contract.score.ColumnImportance;
import java.util.List;

/** The permutation importance of a table's columns, the most important one first. */
record ColumnSection(List<ColumnImportance> all, LabelWords label) {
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
    String text = label.importance(loss, all.get(0).loss());
    return Bar.of(column.column(), text, !column.matters(), end, loss, loss - noise, loss + noise);
  }
}
