package io.trainyard.data.recording;

import io.trainyard.data.table.column.TableColumn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns that a role can still be given to, in the order of the table. Immutable. */
record FreeColumns(List<TableColumn> list) {
  Optional<TableColumn> first(Predicate<TableColumn> wanted) {
    return list.stream().filter(wanted).findFirst();
  }

  List<TableColumn> all(Predicate<TableColumn> wanted) {
    return list.stream().filter(wanted).toList();
  }

  FreeColumns except(Predicate<TableColumn> unwanted) {
    return new FreeColumns(all(unwanted.negate()));
  }

  FreeColumns without(Optional<TableColumn> taken) {
    return without(taken.stream().toList());
  }

  FreeColumns without(List<TableColumn> taken) {
    Set<Integer> positions = taken.stream().map(TableColumn::index).collect(Collectors.toSet());
    return except(column -> positions.contains(column.index()));
  }

  FreeColumns with(List<TableColumn> others) {
    return new FreeColumns(
        Stream.concat(list.stream(), others.stream())
            .sorted(Comparator.comparingInt(TableColumn::index))
            .toList());
  }
}
