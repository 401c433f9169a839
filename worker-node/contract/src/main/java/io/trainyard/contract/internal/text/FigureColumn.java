package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.score.ClassFigures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A column in the table of classes or tags, for the command line and the report. */
public enum FigureColumn {
  ITEMS("Items"),
  OBJECTS("Objects"),
  PRECISION("Precision"),
  RECALL("Recall"),
  /** The mean probability with which a tag is given. */
  CONFIDENCE("Confidence"),
  THRESHOLD("Threshold"),
  AP50("AP50");

  private final String title;

  FigureColumn(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }

  /** The columns for the classes of a label. The first one counts them. */
  public static List<FigureColumn> of(LabelKind label) {
    return switch (label) {
      case CLASSES, NUMBER -> List.of(ITEMS, PRECISION, RECALL);
      case TAGS -> List.of(ITEMS, PRECISION, RECALL, CONFIDENCE, THRESHOLD);
      case BOXES -> List.of(OBJECTS, PRECISION, RECALL, AP50);
    };
  }

  public record Row(String name, List<String> cells) {}

  /** The largest class decides whether the percentages of all rows have a decimal. */
  public static List<Row> rows(List<ClassFigures> classes, List<FigureColumn> columns) {
    long largest = classes.stream().mapToLong(ClassFigures::items).max().orElse(0);
    return classes.stream()
        .map(of -> new Row(of.name(), columns.stream().map(in -> in.cell(of, largest)).toList()))
        .toList();
  }

  private String cell(ClassFigures figures, long largest) {
    return switch (this) {
      case ITEMS, OBJECTS -> NumberFormats.ENGLISH.integer(figures.items());
      case PRECISION ->
          figures.precision() == null ? "never predicted" : percent(figures.precision(), largest);
      case RECALL -> percent(figures.recall(), largest);
      case CONFIDENCE -> percent(figures.sureness(), largest);
      case THRESHOLD -> percent(figures.threshold(), 100);
      case AP50 -> percent(figures.ap50(), largest);
    };
  }

  private static String percent(@Nullable Double fraction, long items) {
    return fraction == null ? "-" : Words.percent(fraction, items);
  }
}
