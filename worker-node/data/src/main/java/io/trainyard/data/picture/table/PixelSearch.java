package io.trainyard.data.picture.table;

import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the columns of a table that have the form of pixels. {@link PixelCells#lookLikePictures}
 * tells whether they are.
 */
public record PixelSearch(List<String> names, DataRows.Source rows) {
  private static final int TRIED_ROWS = 5;
  private static final int MAX_COUNTED = 1001;

  /** The corner of a drawing has the background's value in more of the rows. */
  private static final double MAX_SHARE_OF_CLASS = 0.9;

  /** Takes the position of the label, or -1 if that is not known. */
  public Optional<PixelCells> find(int label) throws IOException {
    Optional<NumberedColumns> family = NumberedColumns.among(names, label);
    if (family.isPresent() && label < 0 && family.get().hasOneTooMany()) {
      family = Optional.of(family.get().without(labelAtEnd(family.get().positions())));
    }
    Optional<PixelCells> columns = family.flatMap(PixelSearch::of);
    return columns.isPresent() ? columns : inOneCell();
  }

  /** Searches a single row whose cells have names. */
  public static Optional<PixelCells> inRow(List<String> names, List<String> cells) {
    return NumberedColumns.among(names, -1)
        .flatMap(PixelSearch::of)
        .or(() -> inOneCell(names, cells));
  }

  private static Optional<PixelCells> of(NumberedColumns family) {
    int height = family.height();
    return height == 0
        ? Optional.empty()
        : Optional.of(
            new PixelCells(
                family.positions(),
                height,
                family.size() / height,
                PixelCells.Clue.of(family.prefix())));
  }

  private Optional<PixelCells> inOneCell() throws IOException {
    Optional<PixelCells> found = Optional.empty();
    try (DataRows all = rows.open()) {
      Row row = new Row();
      for (int tried = 0; tried < TRIED_ROWS && found.isEmpty() && all.read(row); tried++) {
        found = inOneCell(names, row.texts(names.size()));
      }
    }
    return found;
  }

  private static Optional<PixelCells> inOneCell(List<String> names, List<String> cells) {
    return IntStream.range(0, names.size())
        .mapToObj(at -> PixelCells.inCell(at, names.get(at), cells.get(at)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** The first column, unless the last is more like a label. Rows may be sorted, so all count. */
  private int labelAtEnd(List<Integer> positions) throws IOException {
    int first = positions.get(0);
    int last = positions.getLast();
    Map<String, Long> ofFirst = new HashMap<>();
    Map<String, Long> ofLast = new HashMap<>();
    rows.forEach(row -> {
      count(row.cell(first).toString(), ofFirst);
      count(row.cell(last).toString(), ofLast);
    });
    boolean lastIsLabel =
        varies(ofLast)
            ? !varies(ofFirst) || (ofLast.size() < ofFirst.size() && hasOnlyPixels(ofFirst))
            : ofFirst.size() == 1 && ofLast.size() > 1;
    return lastIsLabel || (hasOnlyPixels(ofFirst) && !hasOnlyPixels(ofLast)) ? last : first;
  }

  private static void count(String cell, Map<String, Long> counts) {
    if (counts.size() < MAX_COUNTED) {
      counts.merge(cell, 1L, Long::sum);
    }
  }

  private static boolean varies(Map<String, Long> counts) {
    LongSummaryStatistics all =
        counts.values().stream().mapToLong(Long::longValue).summaryStatistics();
    return all.getMax() <= MAX_SHARE_OF_CLASS * all.getSum();
  }

  private static boolean hasOnlyPixels(Map<String, Long> counts) {
    return counts.keySet().stream().allMatch(PixelCells::isPixel);
  }
}
