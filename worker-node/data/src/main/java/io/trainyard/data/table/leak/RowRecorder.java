package io.trainyard.data.table.leak;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.TableLayout;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Notes the origin, the id and the time of each row that is staged. Not thread-safe. */
final class RowRecorder {
  private final TableLayout layout;
  private final List<TableColumn> kept;
  private final List<TableColumn> group;
  private final @Nullable TimeColumn time;
  private final LongStream.Builder ids = LongStream.builder();
  private final DoubleStream.Builder times = DoubleStream.builder();
  private long rows;

  RowRecorder(
      TableLayout layout,
      List<TableColumn> columns,
      List<TableColumn> group,
      @Nullable TimeColumn time) {
    this.layout = layout;
    this.group = group;
    this.time = time;
    // Items hold their texts themselves, and a user may leave out a column to keep it private.
    this.kept =
        columns.stream()
            .filter(column -> !column.text() && !TableScan.isLeftOutByUser(column))
            .sorted(Comparator.comparing(column -> column.use() != ColumnUse.CLASS))
            .limit(ItemOrigin.MAX_CELLS)
            .sorted(Comparator.comparingInt(TableColumn::index))
            .toList();
  }

  List<String> columns() {
    return kept.stream().map(TableColumn::name).toList();
  }

  /** Returns a recorder for the rows of the table, or of a test table that may lack columns. */
  Function<Row, ItemOrigin> in(TableLayout other, String file) {
    int[] cells = find(kept, other);
    int[] idAt = find(group, other);
    int timeAt = time == null ? -1 : find(List.of(time.column()), other)[0];
    return row -> {
      if (++rows <= SplitChoice.MAX_COMPARED) {
        note(row, idAt, timeAt);
      }
      return new ItemOrigin(
          file, row.line(), Arrays.stream(cells).mapToObj(at -> cell(row, at)).toList());
    };
  }

  /** The groups of the rows by their ids; a row without one stands alone. Call it once. */
  int[] groups() {
    return Groups.byKey(ids.build().toArray());
  }

  /** The time of each row, NaN for a gap; without a column, its position. Call it once. */
  double[] times() {
    return time == null
        ? LongStream.range(0, rows).asDoubleStream().toArray()
        : times.build().toArray();
  }

  private void note(Row row, int[] idAt, int timeAt) {
    if (!group.isEmpty()) {
      long key =
          Arrays.stream(idAt)
              .mapToLong(at -> RepeatedIds.key(cell(row, at)))
              .reduce(0, (earlier, next) -> 31 * earlier + next);
      ids.add(key == 0 ? rows : key);
    }
    if (time != null) {
      times.add(time.parse(cell(row, timeAt)));
    }
  }

  private int[] find(List<TableColumn> columns, TableLayout other) {
    return other.equals(layout) || (!other.header() && other.width() == layout.width())
        ? columns.stream().mapToInt(TableColumn::index).toArray()
        : other.find(columns.stream().map(TableColumn::name).toList());
  }

  private static String cell(Row row, int at) {
    return at < 0 ? "" : row.cell(at).toString();
  }
}
