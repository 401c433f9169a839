package io.trainyard.data.picture.folder;

import io.trainyard.data.staging.ClassNumbering;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the columns of a table with the names of pictures and with their classes. */
final class LabelColumns {
  /** Names of class columns, the most telling ones first. */
  private static final List<String> CLASS_COLUMNS =
      List.of(
          "label",
          "class",
          "category",
          "classname",
          "labelname",
          "species",
          "breed",
          "target",
          "diagnosis",
          "type",
          "classid",
          "labelid");

  private final List<String> columns;
  private final Set<String> pictures;
  private final Map<String, Integer> matches = new HashMap<>();
  private final Map<String, Set<String>> values = new HashMap<>();

  /**
   * @param pictures the names of some pictures, without folders and endings
   */
  LabelColumns(List<String> columns, Set<String> pictures) {
    this.columns = columns;
    this.pictures = pictures;
  }

  void add(Map<String, String> row) {
    row.forEach(this::add);
  }

  private void add(String column, String cell) {
    String path = LabelTable.path(cell);
    if (pictures.contains(path.substring(path.lastIndexOf('/') + 1))) {
      matches.merge(column, 1, Integer::sum);
    }
    Set<String> seen = values.computeIfAbsent(column, none -> new HashSet<>());
    if (seen.size() <= ClassNumbering.MAX_CLASSES) {
      seen.add(cell.strip());
    }
  }

  /** The column that names the most pictures. */
  Optional<String> picture() {
    return matches.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  /** The column with the classes: one of the usual names, or the only one with few values. */
  Optional<String> label() {
    List<String> possible =
        columns.stream().filter(column -> !picture().equals(Optional.of(column))).toList();
    List<String> withFewValues = possible.stream().filter(this::hasFewValues).toList();
    return CLASS_COLUMNS.stream()
        .flatMap(name -> withFewValues.stream().filter(column -> plain(column).equals(name)))
        .findFirst()
        .or(() -> withFewValues.size() == 1 ? Optional.of(withFewValues.get(0)) : Optional.empty());
  }

  private boolean hasFewValues(String column) {
    int count = values.getOrDefault(column, Set.of()).size();
    return count > 1 && count <= ClassNumbering.MAX_CLASSES;
  }

  private static String plain(String column) {
    return column.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }
}
