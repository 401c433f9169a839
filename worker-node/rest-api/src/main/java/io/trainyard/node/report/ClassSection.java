package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.text.FigureColumn;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Precision and recall of each class, and the confusion matrix of the verdict's items or else of
 * the test items.
 */
record ClassSection(
    LabelWords label, List<ClassFigures> all, List<List<Integer>> confusion, boolean ofVerdict) {
  /** More columns do not fit on a page. */
  private static final int MAX_CLASSES_IN_MATRIX = 20;

  private static final int MAX_LETTERS_ACROSS = 50;

  /**
   * @param upright whether the names of the columns are turned to fit
   */
  record Matrix(String items, int size, boolean upright, List<Row> rows) {}

  record Row(String name, List<Cell> cells) {}

  record Cell(int count, String style, String share) {}

  List<FigureColumn.Row> figures() {
    return FigureColumn.rows(all, label.figures());
  }

  String noun() {
    return label.heading().toLowerCase(Locale.ROOT);
  }

  String counted() {
    return label.figures().get(0).title().toLowerCase(Locale.ROOT);
  }

  @Nullable Matrix matrix() {
    int size = all.size();
    Estimate counted = Estimate.ofConfusion(confusion);
    if (counted == null || size > MAX_CLASSES_IN_MATRIX || confusion.size() != size) {
      return null;
    }
    int longest = all.stream().mapToInt(figures -> figures.name().length()).max().orElseThrow();
    return new Matrix(
        Words.amount((double) counted.items()),
        size,
        longest * size > MAX_LETTERS_ACROSS,
        IntStream.range(0, size).mapToObj(this::row).toList());
  }

  /** The colour shows the fraction of the row, so that the mistakes of a rare class stand out. */
  private Row row(int actual) {
    List<Integer> counts = confusion.get(actual);
    double items = Math.max(1, counts.stream().mapToLong(Integer::longValue).sum());
    List<Cell> cells = new ArrayList<>();
    for (int predicted = 0; predicted < counts.size(); predicted++) {
      int count = counts.get(predicted);
      String style = count == 0 ? "none" : predicted == actual ? "right" : "wrong";
      cells.add(new Cell(count, style, Words.number(Math.sqrt(count / items), 2)));
    }
    return new Row(all.get(actual).name(), cells);
  }
}
