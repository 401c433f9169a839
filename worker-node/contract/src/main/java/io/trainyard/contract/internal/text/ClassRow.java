package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.ClassFigures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one class or tag as the cells of a table, for the command line and the report.
 *
 * @param confidence the mean probability with which a tag is given
 * @param ap50 the average precision of a class of objects
 */
public record ClassRow(
    String name,
    String items,
    String precision,
    String recall,
    String confidence,
    String threshold,
    String ap50) {
  private static final String NONE = "-";

  /** The largest class decides whether the percentages of all rows have a decimal. */
  public static List<ClassRow> of(List<ClassFigures> classes) {
    long largest = classes.stream().mapToLong(ClassFigures::items).max().orElse(0);
    return classes.stream().map(figures -> of(figures, largest)).toList();
  }

  private static ClassRow of(ClassFigures figures, long largest) {
    return new ClassRow(
        figures.name(),
        NumberFormats.ENGLISH.integer(figures.items()),
        figures.precision() == null ? "never predicted" : percent(figures.precision(), largest),
        percent(figures.recall(), largest),
        percent(figures.sureness(), largest),
        percent(figures.threshold(), 100),
        percent(figures.ap50(), largest));
  }

  private static String percent(@Nullable Double fraction, long items) {
    return fraction == null ? NONE : Words.percent(fraction, items);
  }

  public boolean isTag() {
    return !threshold.equals(NONE);
  }
}
