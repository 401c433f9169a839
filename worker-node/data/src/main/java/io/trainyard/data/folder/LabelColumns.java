package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.column.LabelStudioColumns;
import io.trainyard.data.tags.FlagColumns;
import io.trainyard.data.tags.TagSurvey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the column of a table beside files that has their labels, or a column for each label. */
record LabelColumns(FileListing table, LabelChoice choice) {
  /** Names of class columns, the most telling ones first. */
  private static final List<String> CLASS_COLUMNS =
      List.of(
          "label class category classname labelname species breed target diagnosis type classid labelid choice"
              .split(" "));

  private static final int MAX_NAMED = 8;

  /**
   * Returns empty if the table has no labels, or not those that the user has named. Throws
   * INVALID_DATASET if the user must name them.
   *
   * @param needed whether nothing else gives the files their labels
   */
  List<TagSurvey> find(boolean needed) {
    String named = choice.column();
    if (named != null) {
      return first(table.columns(), column -> column.column().equalsIgnoreCase(named.strip()))
          .map(List::of)
          .orElseGet(() -> FlagColumns.named(named, table.columns()));
    }
    List<TagSurvey> possible = candidates();
    if (table.isOfRoboflow()
        && !FlagColumns.among(possible).isEmpty()
        && choice.kind() != LabelKind.NUMBER) {
      return FlagColumns.among(possible);
    }
    if (choice.kind() == LabelKind.TAGS) {
      return possible.isEmpty() ? List.of() : TagSurvey.choose(possible);
    }
    List<String> numbers = table.rows().numberColumns();
    List<TagSurvey> quantities =
        possible.stream()
            .filter(column -> !hasGroups(column, needed) && numbers.contains(column.column()))
            .toList();
    if (choice.kind() == LabelKind.NUMBER) {
      return number(quantities);
    }
    List<TagSurvey> flags = needed ? FlagColumns.among(possible) : List.of();
    return classes(needed)
        .or(() -> first(quantities, only -> quantities.size() == 1))
        .or(() ->
            first(possible, column -> needed && column.hasUsualName() && column.looksLikeTags()))
        .map(List::of)
        .orElse(flags);
  }

  /** Leaves out the columns that say where an object is, or how it was labelled. */
  private List<TagSurvey> candidates() {
    List<String> header = table.rows().columns();
    boolean anyName = !table.listsObjects() || choice.kind() != null;
    return table.columns().stream()
        .filter(column -> !LabelStudioColumns.isOwn(column.column(), header))
        .filter(column -> !(column.column().equals("id") && LabelStudioColumns.isExport(header)))
        .filter(column -> !BoxColumns.hasRegions(column))
        .filter(column -> !(table.hasBoxes() && BoxColumns.isCoordinate(column.column())))
        .filter(column -> anyName || CLASS_COLUMNS.contains(plain(column.column())))
        .toList();
  }

  TrainyardException unknown(FileKind kind) {
    String named = Words.printable(String.valueOf(choice.column()));
    List<String> offered =
        table.columns().isEmpty()
            ? table.rows().columns()
            : table.columns().stream().map(TagSurvey::column).toList();
    return DatasetErrors.invalidOption(
            "label",
            "The table beside the %s has no column \"%s\", but %s."
                .formatted(kind.several(), named, Words.some(offered, MAX_NAMED)))
        .withReason(ReasonCode.UNKNOWN_COLUMN, named);
  }

  private static List<TagSurvey> number(List<TagSurvey> quantities) {
    if (quantities.size() > 1) {
      List<String> names = quantities.stream().map(TagSurvey::column).toList();
      throw DatasetErrors.unclearLabel(
          "Which column has the number to predict: %s? Name it with the option label (--label)."
              .formatted(Words.some(names, MAX_NAMED)),
          names);
    }
    return quantities;
  }

  /** The column with the classes: one of the usual names, or the only one with few values. */
  Optional<TagSurvey> classes(boolean needed) {
    List<TagSurvey> few =
        candidates().stream()
            .filter(column ->
                column.cells().size() > 1 && column.cells().size() <= ClassNumbering.MAX_CLASSES)
            .toList();
    // Label Studio repeats what was imported with the files, such as their titles or lengths.
    List<TagSurvey> fitting =
        few.size() > 1 && LabelStudioColumns.isExport(table.rows().columns())
            ? few.stream()
                .filter(column -> !Shares.isMost(column.cells().size(), table.size()))
                .toList()
            : few;
    return CLASS_COLUMNS.stream()
        .flatMap(name -> first(few, column -> plain(column.column()).equals(name)).stream())
        .findFirst()
        .or(() -> first(fitting, only -> fitting.size() == 1 && !hasGroups(only, needed)));
  }

  /** Beside files that have classes, ids are those of their patients or recordings. */
  private boolean hasGroups(TagSurvey column, boolean needed) {
    return column.column().equalsIgnoreCase(choice.group())
        || (!needed && IdName.of(column.column()) != IdName.OTHER);
  }

  private static Optional<TagSurvey> first(List<TagSurvey> columns, Predicate<TagSurvey> test) {
    return columns.stream().filter(test).findFirst();
  }

  private static String plain(String column) {
    return column.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }
}
