package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the columns of a table of recordings are.
 *
 * @param wide whether a row is a recording, and not a step
 * @param ids together they name a recording
 * @param times their sum is the time, as of a date and a time of the day
 * @param values the channels or, in a wide table, the steps
 * @param words the names of the columns that have no role and no numbers
 */
public record ColumnRoles(
    boolean wide,
    @Nullable TableColumn label,
    @Nullable TableColumn person,
    List<TableColumn> ids,
    List<TableColumn> times,
    List<TableColumn> values,
    List<String> words) {
  SeriesSource source(SeriesSource.Form form) {
    return new SeriesSource(
        form,
        label == null ? null : label.name(),
        ids.stream()
            .map(TableColumn::name)
            .min(Comparator.comparing(RoleNames::isIndividual))
            .orElse(null),
        times.isEmpty() ? null : times.get(0).name(),
        null,
        null);
  }

  /** The id of a row's recording; empty without such columns. */
  String idOf(Row row) {
    return ids.size() == 1
        ? row.cell(ids.get(0).index()).toString()
        : ids.stream().map(id -> row.cell(id.index()).toString()).collect(Collectors.joining("/"));
  }

  /** The person of a row; empty if it names none. */
  String personOf(Row row) {
    String cell = person == null ? "" : Track.label(row.cell(person.index()));
    return person == null || cell.isEmpty()
        ? ""
        : (person.name() + " " + cell).toLowerCase(Locale.ROOT);
  }
}
