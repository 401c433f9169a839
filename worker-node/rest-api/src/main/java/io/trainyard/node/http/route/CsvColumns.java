package io.trainyard.node.http.route;

import io.trainyard.contract.codec.Csv;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The columns of a CSV answer. A missing value is an empty cell, and no text becomes a formula. */
final class CsvColumns<T> {
  private final Map<String, Function<T, @Nullable Object>> columns = new LinkedHashMap<>();

  CsvColumns<T> add(String name, Function<T, @Nullable Object> value) {
    columns.put(name, value);
    return this;
  }

  /** Adds a column for a value of a part that may be missing. */
  <P> CsvColumns<T> add(
      String name, Function<T, @Nullable P> part, Function<P, @Nullable Object> value) {
    return add(name, row -> Optional.ofNullable(part.apply(row)).map(value).orElse(null));
  }

  String header() {
    return Csv.line(List.copyOf(columns.keySet()));
  }

  String line(T row) {
    return Csv.lineWithoutFormulas(
        columns.values().stream().map(column -> text(column.apply(row))).toList());
  }

  /** Takes the cells by the names of their columns. */
  String lineWithOnly(Map<String, Object> cells) {
    return Csv.lineWithoutFormulas(
        columns.keySet().stream().map(name -> text(cells.get(name))).toList());
  }

  private static String text(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
        : Objects.toString(value, "");
  }
}
