package io.trainyard.node.history;

import io.trainyard.contract.script.PointColumns;
import io.trainyard.node.history.SeriesExtent.Bounds;
import io.trainyard.store.table.SeriesTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that one attempt has logged under one name: stored parts, their outline, and values
 * that are only in memory. The rows only ever grow, and follow from the history alone. So it does
 * no harm if they are further than the caller knows, after a crash or because of another master.
 */
final class StoredSegment {
  static final int PART_SIZE = 4_096;

  private static final int OUTLINE_SIZE = 1_200;
  private static final int OUTLINE = -1;

  /** Says that rows of the index are missing or unreadable, so that it must be built again. */
  static final class DamagedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    DamagedException(SeriesTable.Key key, @Nullable IOException cause) {
      super("the index of curves lacks " + key, cause);
    }
  }

  private final SeriesTable table;
  private final SeriesTable.Key key;
  private final List<SeriesPoint> outline = new ArrayList<>();
  private final List<Bounds> parts = new ArrayList<>();
  private final long stored;
  private final List<SeriesPoint> tail;

  /**
   * Reads the outline.
   *
   * @param written how many values precede the unwritten ones
   */
  StoredSegment(
      SeriesTable table,
      String runId,
      String name,
      int attempt,
      long written,
      List<SeriesPoint> unwritten) {
    this.table = table;
    this.key = new SeriesTable.Key(runId, name, attempt, OUTLINE);
    table.read(key).ifPresent(row -> readOutline(unpack(row, 6)));
    this.stored = SeriesPoint.weight(outline);
    if (stored < written) {
      throw new DamagedException(key, null);
    }
    this.tail =
        unwritten.subList((int) Math.min(stored - written, unwritten.size()), unwritten.size());
  }

  private void readOutline(long[][] columns) {
    for (int i = 0; i < columns[0].length; i++) {
      double value = Double.longBitsToDouble(columns[2][i]);
      double mean = Double.longBitsToDouble(columns[3][i]);
      outline.add(new SeriesPoint(columns[0][i], columns[1][i], 0, value, mean, columns[4][i]));
    }
    long[] bounds = columns[5];
    for (int i = 0; i < bounds.length; i += 4) {
      parts.add(new Bounds(bounds[i], bounds[i + 1], bounds[i + 2], bounds[i + 3]));
    }
  }

  /** A thinned curve of all values, with so many milliseconds added to their times. */
  List<SeriesPoint> outline(long shift) {
    return Stream.concat(outline.stream(), tail.stream())
        .map(point -> point.shifted(shift))
        .toList();
  }

  /** The bounds of each part. The values in memory are the last part. */
  List<Bounds> parts() {
    List<Bounds> all = new ArrayList<>(parts);
    if (!tail.isEmpty()) {
      all.add(SeriesExtent.of(tail).bounds());
    }
    return all;
  }

  List<SeriesPoint> part(int number, long shift) {
    if (number == parts.size()) {
      return tail.stream().map(point -> point.shifted(shift)).toList();
    }
    SeriesTable.Key part = keyOf(number);
    long[][] columns =
        unpack(table.read(part).orElseThrow(() -> new DamagedException(part, null)), 3);
    int size = (int) Math.min(PART_SIZE, stored - (long) number * PART_SIZE);
    if (columns[0].length < size) {
      throw new DamagedException(part, null);
    }
    List<SeriesPoint> points = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      points.add(
          SeriesPoint.logged(
              columns[0][i], columns[1][i] + shift, Double.longBitsToDouble(columns[2][i])));
    }
    return points;
  }

  /**
   * Stores the values that are only in memory: first the parts, then the outline that lists them.
   */
  void write() {
    if (tail.isEmpty()) {
      return;
    }
    int full = (int) (stored / PART_SIZE);
    List<SeriesPoint> rest = new ArrayList<>(full < parts.size() ? part(full, 0) : List.of());
    rest.addAll(tail);
    List<Bounds> all = new ArrayList<>(parts.subList(0, full));
    for (int from = 0; from < rest.size(); from += PART_SIZE) {
      List<SeriesPoint> part = rest.subList(from, Math.min(from + PART_SIZE, rest.size()));
      table.write(keyOf(all.size()), pack(part));
      all.add(SeriesExtent.of(part).bounds());
    }
    List<SeriesPoint> thinned = SeriesPoint.thin(outline(0), OUTLINE_SIZE);
    long[] means = column(thinned, point -> Double.doubleToRawLongBits(point.mean()));
    long[] bounds =
        all.stream()
            .flatMapToLong(
                one -> LongStream.of(one.minStep(), one.maxStep(), one.minAt(), one.maxAt()))
            .toArray();
    table.write(key, pack(thinned, means, column(thinned, SeriesPoint::weight), bounds));
  }

  private SeriesTable.Key keyOf(int part) {
    return new SeriesTable.Key(key.runId(), key.name(), key.attempt(), part);
  }

  private static byte[] pack(List<SeriesPoint> points, long[]... more) {
    List<long[]> columns = new ArrayList<>();
    columns.add(column(points, SeriesPoint::step));
    columns.add(column(points, SeriesPoint::at));
    columns.add(column(points, point -> Double.doubleToRawLongBits(point.value())));
    columns.addAll(Arrays.asList(more));
    return PointColumns.pack(columns);
  }

  private static long[] column(List<SeriesPoint> points, ToLongFunction<SeriesPoint> cell) {
    return points.stream().mapToLong(cell).toArray();
  }

  private long[][] unpack(byte[] row, int columns) {
    try {
      return PointColumns.unpack(row, columns);
    } catch (IOException e) {
      throw new DamagedException(key, e);
    }
  }
}
