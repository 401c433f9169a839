package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.extension.forecast.ForecastColumns;
import io.trainyard.data.extension.forecast.TimeParts;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table whose layout is being detected, with the options that are already decided.
 *
 * @param model set for newer rows, which may be too few to show their form
 */
record FormSearch(TableHead head, UploadOptions options, @Nullable ForecastPreparation model) {

  /** Finds a column by its name, or by its number counted from 1. */
  Optional<TableColumn> named(@Nullable String asked) {
    return head.columns().stream().filter(column -> is(column, asked)).findFirst();
  }

  private static boolean is(TableColumn column, @Nullable String asked) {
    return asked != null
        && (column.name().equalsIgnoreCase(asked.strip()) || asked.equals(column.index() + 1 + ""));
  }

  /** Replaces column numbers by names, because rewriting a table moves its columns. */
  UploadOptions optionsByName() {
    UnaryOperator<String> name = asked -> named(asked).map(TableColumn::name).orElse(asked);
    Map<String, String> fields = options.fields();
    for (String field : List.of("label", "timeColumn", "idColumn")) {
      fields.computeIfPresent(
          field,
          (key, asked) ->
              Stream.of(asked.split(",", -1)).map(name).collect(Collectors.joining(",")));
    }
    Map<String, ColumnUse> uses = new TreeMap<>();
    options.columnUses().forEach((asked, use) -> uses.put(name.apply(asked), use));
    fields.put("columnUses", Json.text(uses));
    return UploadOptions.of(fields);
  }

  /** The columns with cells, for which the user or the model has no other use. */
  List<TableColumn> free() {
    String ids = Objects.requireNonNullElse(options.series().idColumn(), "");
    List<String> taken = new ArrayList<>(Arrays.asList(ids.split(",", -1)));
    taken.addAll(Arrays.asList(ids, options.label()));
    AskedColumns.withUse(options, ColumnUse.LEFT_OUT).forEach(taken::add);
    AskedColumns.withUse(options, ColumnUse.NUMBER).forEach(taken::add);
    if (model != null) {
      model.source().inputs().forEach(input -> taken.add(input.column()));
    }
    return head.columns().stream()
        .filter(column ->
            !TableHead.isEmpty(column) && taken.stream().noneMatch(name -> is(column, name)))
        .toList();
  }

  /** The columns that a forecast would take for the time; empty if there are none. */
  List<TableColumn> time() {
    Optional<TableColumn> single =
        named(options.series().timeColumn()).or(() -> ForecastColumns.findTime(head));
    return TimeParts.among(head, free())
        .map(TimeParts::columns)
        .filter(parts -> single.map(parts::contains).orElse(true))
        .orElse(single.stream().toList());
  }

  /** Returns whether the times are dates already, and not just years or counters. */
  boolean hasDates() {
    List<TableColumn> time = time();
    return time.size() > 1
        || time.stream().anyMatch(column -> ForecastColumns.hasDates(head, column));
  }

  /** Whether the times of the model are years or counters, which newer rows must have, too. */
  boolean countsSteps() {
    return model != null && model.source().timeFormat().isNumber();
  }

  List<String> names() {
    return new ArrayList<>(head.table().header());
  }

  /** Returns whether at least this fraction of the column's cells passes the test. */
  boolean most(TableColumn column, double share, Predicate<String> test) {
    long allowed = (long) ((1 - share) * head.rows().size());
    return head.cells(column).filter(test.negate()).skip(allowed).findAny().isEmpty();
  }
}
