package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The columns that tell the time of a step.
 *
 * @param times their sum is the time
 * @param rest the columns that are neither these nor other dates
 */
record TimeColumns(List<TableColumn> times, FreeColumns rest) {
  private static final double ORDERED = 0.8;

  /**
   * Finds the time columns by their cells and names.
   *
   * @param withIds whether ids divide the rows into recordings, in each of which time starts again
   */
  static TimeColumns find(TableHead head, FreeColumns free, boolean withIds) {
    List<TableColumn> dates = free.all(column -> column.use() == ColumnUse.DATE);
    Optional<TableColumn> clock =
        dates.stream().filter(column -> column.syntax() == NumericColumnFormat.TIME).findFirst();
    Optional<TableColumn> date =
        dates.stream()
            .filter(column -> column.syntax() != NumericColumnFormat.TIME)
            .max(Comparator.comparingLong(head::distinct));
    List<TableColumn> found = Stream.concat(date.stream(), clock.stream()).toList();
    // A day, or a clock that counts seconds, says less than a column that counts the steps.
    List<TableColumn> times =
        found.stream().anyMatch(column -> head.meanRun(column) <= 1)
            ? found
            : counter(head, free, withIds).map(List::of).orElse(found);
    return new TimeColumns(times, free.without(dates).without(times));
  }

  private static Optional<TableColumn> counter(TableHead head, FreeColumns free, boolean withIds) {
    FreeColumns maybe = new FreeColumns(free.all(TimeColumns::mayBeTime));
    return free.first(column -> column.use() == ColumnUse.NUMBER && RoleNames.isTime(column.name()))
        .or(() ->
            maybe.first(column -> head.meanRun(column) <= 1 && head.isOrdered(column, ORDERED)))
        .or(() -> maybe.first(column -> head.isOrdered(column, ORDERED)))
        .or(() ->
            maybe.first(
                column -> withIds && head.cells(column).allMatch(cell -> cell.matches("\\d*"))));
  }

  /**
   * Returns further clocks, which as channels would give away the label, since it lasts for a time.
   * The name t is left to temperatures.
   */
  List<TableColumn> otherClocks(TableHead head) {
    if (times.isEmpty()) {
      return List.of();
    }
    BitSet restarts = head.drops(times.get(0));
    return rest.all(column ->
        mayBeTime(column)
            && !column.name().matches("(?i)t(\\W.*)?")
            && head.drops(column).stream().allMatch(restarts::get));
  }

  private static boolean mayBeTime(TableColumn column) {
    return column.use() == ColumnUse.NUMBER && RoleNames.mayBeTime(column.name());
  }
}
