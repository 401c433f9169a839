package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.tags.TagSurvey;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the columns of a table with the names of files and with their classes. */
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

  private static final int MAX_NAMED = 8;

  private final List<String> columns;
  private final List<String> numbers;
  private final Set<String> files;
  private final FileKind kind;
  private final Map<String, Integer> matches = new HashMap<>();
  private final Map<String, Set<String>> values = new HashMap<>();

  /**
   * @param numbers the columns with numbers that are no ids
   * @param files the names of some files, without folders and endings
   */
  LabelColumns(List<String> columns, List<String> numbers, Set<String> files, FileKind kind) {
    this.kind = kind;
    this.numbers = numbers;
    this.columns = columns;
    this.files = files;
  }

  void add(Map<String, String> row) {
    row.forEach(this::add);
  }

  private void add(String column, String cell) {
    String path = LabelTable.path(cell, kind);
    if (files.contains(path.substring(path.lastIndexOf('/') + 1))) {
      matches.merge(column, 1, Integer::sum);
    }
    Set<String> seen = values.computeIfAbsent(column, none -> new LinkedHashSet<>());
    if (seen.size() <= ClassNumbering.MAX_CLASSES) {
      seen.add(cell.strip());
    }
  }

  /** The column that names the most files. */
  Optional<String> file() {
    return matches.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  /**
   * The column with the labels. Throws INVALID_DATASET if the user must name it, or has named an
   * unknown one.
   *
   * @param needed whether nothing else gives the files their labels
   */
  Optional<String> label(LabelChoice choice, boolean needed) {
    List<String> possible =
        columns.stream().filter(column -> !file().equals(Optional.of(column))).toList();
    String named = choice.column();
    if (named != null) {
      return Optional.of(find(named, possible));
    }
    if (choice.kind() == LabelKind.TAGS) {
      return Optional.of(possible)
          .filter(some -> !some.isEmpty())
          .map(some -> TagSurvey.choose(some, this::survey).column());
    }
    List<String> quantities = possible.stream().filter(numbers::contains).toList();
    return choice.kind() == LabelKind.NUMBER
        ? number(quantities)
        : classes(possible)
            .or(() -> quantities.size() == 1 ? number(quantities) : Optional.empty())
            .or(
                () ->
                    possible.stream()
                        .map(this::survey)
                        .filter(survey -> needed && survey.hasUsualName())
                        .filter(TagSurvey::looksLikeTags)
                        .map(TagSurvey::column)
                        .findFirst());
  }

  TagSurvey survey(String column) {
    return new TagSurvey(column, values.getOrDefault(column, Set.of()));
  }

  private String find(String named, List<String> possible) {
    return possible.stream()
        .filter(named.strip()::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(
            () ->
                DatasetErrors.invalidOption(
                        "label",
                        "The table beside the %s has no column \"%s\", but %s."
                            .formatted(
                                kind.several(),
                                Words.printable(named),
                                Words.some(possible, MAX_NAMED)))
                    .withReason(ReasonCode.UNKNOWN_COLUMN, Words.printable(named)));
  }

  private static Optional<String> number(List<String> quantities) {
    if (quantities.size() > 1) {
      throw DatasetErrors.missingOption(
              "label",
              "Which column has the number to predict: %s? Name it with the option label (--label)."
                  .formatted(Words.some(quantities, MAX_NAMED)),
              quantities)
          .withReason(ReasonCode.CLASSES_UNCLEAR);
    }
    return quantities.stream().findFirst();
  }

  /** The column with the classes: one of the usual names, or the only one with few values. */
  private Optional<String> classes(List<String> possible) {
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
