package io.trainyard.cli.run;

import io.trainyard.cli.text.Table;
import java.util.List;
import java.util.stream.IntStream;

/** Formats a confusion matrix as a table. */
final class ConfusionText {
  static final int MAX_CLASSES = 20;

  private ConfusionText() {}

  /** The columns have only the numbers of the classes, so that the table stays narrow. */
  static Table of(List<List<Integer>> counts, List<String> names) {
    int classes = counts.size();
    String[] titles = new String[classes + 1];
    titles[0] = "ACTUAL";
    IntStream.range(0, classes).forEach(guess -> titles[guess + 1] = ">" + guess);
    Table table = new Table(titles);
    for (int actual = 0; actual < classes; actual++) {
      String[] cells = new String[classes + 1];
      cells[0] = label(actual, names);
      for (int guess = 0; guess < classes; guess++) {
        cells[guess + 1] = Integer.toString(counts.get(actual).get(guess));
      }
      table.row(cells);
    }
    return table;
  }

  private static String label(int number, List<String> names) {
    String text = Integer.toString(number);
    return number >= names.size() || names.get(number).equals(text)
        ? text
        : text + " " + names.get(number);
  }
}
