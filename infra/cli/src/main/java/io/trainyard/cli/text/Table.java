package io.trainyard.cli.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.team.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table with aligned columns. It replaces control characters in cells. For one thread. */
public final class Table {
  private static final String GAP = "  ";
  private static final int MIN_WIDTH = 8;

  private final List<String> header;
  private final List<List<String>> rows = new ArrayList<>();

  /**
   * Creates a table with these column titles. {@code >} before a title aligns the column to the
   * right; {@code ~} makes it flexible.
   */
  public Table(String... titles) {
    header = List.of(titles);
  }

  public Table row(String... cells) {
    if (cells.length != header.size()) {
      throw new IllegalArgumentException(cells.length + " cells for " + header.size() + " columns");
    }
    rows.add(List.of(cells).stream().map(Words::safe).toList());
    return this;
  }

  /** Adds the column of people unless everything is the host's. There is one thing for each row. */
  public <T> Table withPeople(List<T> things, Function<T, @Nullable String> submittedBy) {
    if (things.stream().allMatch(thing -> submittedBy.apply(thing) == null)) {
      return this;
    }
    Table wider = new Table(append(header, "~PERSON"));
    for (int i = 0; i < rows.size(); i++) {
      wider.row(append(rows.get(i), Person.nameOf(submittedBy.apply(things.get(i)))));
    }
    return wider;
  }

  private static String[] append(List<String> cells, String last) {
    return Stream.concat(cells.stream(), Stream.of(last)).toArray(String[]::new);
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /**
   * Returns a copy that fits into this number of columns, as far as shortening the longest texts in
   * flexible columns allows it.
   */
  public Table fitted(int columns, String ellipsis) {
    int[] widths = widths();
    int excess = IntStream.of(widths).sum() + GAP.length() * (widths.length - 1) - columns;
    for (; excess > 0; excess--) {
      IntStream.range(0, widths.length)
          .filter(column -> header.get(column).startsWith("~") && widths[column] > MIN_WIDTH)
          .boxed()
          .max(Comparator.comparingInt(column -> widths[column]))
          .ifPresent(column -> widths[column]--);
    }
    Table fitted = new Table(header.toArray(String[]::new));
    for (List<String> row : rows) {
      fitted.row(
          IntStream.range(0, widths.length)
              .mapToObj(column -> shortened(row.get(column), widths[column], ellipsis))
              .toArray(String[]::new));
    }
    return fitted;
  }

  private static String shortened(String cell, int width, String ellipsis) {
    return length(cell) <= width
        ? cell
        : cell.substring(0, cell.offsetByCodePoints(0, width - ellipsis.length())).stripTrailing()
            + ellipsis;
  }

  public List<String> lines(Style style) {
    List<String> titles = header.stream().map(Table::title).toList();
    List<String> lines = new ArrayList<>();
    int[] widths = widths();
    lines.add(style.bold(line(titles, widths)));
    rows.forEach(row -> lines.add(line(row, widths)));
    return lines;
  }

  private String line(List<String> cells, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      String blanks = " ".repeat(widths[column] - length(cell));
      boolean right = header.get(column).startsWith(">");
      line.append(column == 0 ? "" : GAP).append(right ? blanks + cell : cell + blanks);
    }
    return line.toString().stripTrailing();
  }

  private int[] widths() {
    return IntStream.range(0, header.size()).map(this::width).toArray();
  }

  private int width(int column) {
    int title = title(header.get(column)).length();
    return rows.stream().mapToInt(row -> length(row.get(column))).reduce(title, Math::max);
  }

  private static String title(String marked) {
    return marked.replaceFirst("^[>~]", "");
  }

  private static int length(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
