package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Precision and recall of each class, and the confusion matrix of the verdict's items or else of
 * the test items.
 */
record ClassSection(List<ClassFigures> all, List<List<Integer>> confusion, boolean ofVerdict) {
  /** More columns do not fit on a page. */
  private static final int MAX_CLASSES_IN_MATRIX = 20;

  private static final int MAX_LETTERS_ACROSS = 50;

  record Figures(
      String name,
      String items,
      @Nullable String precision,
      @Nullable String recall,
      String sureness,
      String threshold) {}

  /**
   * @param upright whether the names of the columns are turned to fit
   */
  record Matrix(String items, int size, boolean upright, List<Row> rows) {}

  record Row(String name, List<Cell> cells) {}

  record Cell(int count, String style, String share) {}

  List<Figures> figures() {
    long largest = all.stream().mapToLong(ClassFigures::items).max().orElseThrow();
    return all.stream().map(figures -> figuresOf(figures, largest)).toList();
  }

  private static Figures figuresOf(ClassFigures one, long largest) {
    Double precision = one.precision();
    Double recall = one.recall();
    return new Figures(
        one.name(),
        Words.amount((double) one.items()),
        precision == null ? null : Words.percent(precision, largest),
        recall == null ? null : Words.percent(recall, largest),
        percent(one.sureness(), largest),
        percent(one.threshold(), 100));
  }

  private static String percent(@Nullable Double share, long items) {
    return share == null ? "–" : Words.percent(share, items);
  }

  boolean tags() {
    return all.get(0).threshold() != null;
  }

  String noun() {
    return tags() ? "tag" : "class";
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

  /** The colour shows the share of the row, so that the mistakes of a rare class stand out. */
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
