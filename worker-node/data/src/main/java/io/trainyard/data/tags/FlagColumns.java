package io.trainyard.data.tags;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.YesNoCells;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Columns that each say whether an item has one label, which is the name of the column. */
public final class FlagColumns {
  private static final Pattern SET = Pattern.compile("1([.,]0*)?([eE]\\+0+)?|[xX✓✔]");
  private static final Pattern UNSET = Pattern.compile("0([.,]0*)?([eE]\\+0+)?|-?");

  private FlagColumns() {}

  /** The longest run of such columns, or the last of several; empty if it has no two labels. */
  public static List<TagSurvey> among(List<TagSurvey> columns) {
    List<TagSurvey> best = List.of();
    int from = 0;
    for (int at = 0; at < columns.size(); at++) {
      Collection<String> cells = columns.get(at).cells();
      if (!cells.stream().allMatch(FlagColumns::isFlag)
          || cells.stream().allMatch(FlagColumns::isSet)) {
        from = at + 1;
      } else if (at + 1 - from >= best.size()) {
        best = columns.subList(from, at + 1);
      }
    }
    long used =
        best.stream()
            .filter(column -> column.cells().stream().anyMatch(FlagColumns::isSet))
            .count();
    // Roboflow marks the files without a label.
    return used > 1
        ? best.stream().filter(column -> !column.column().equals("Unlabeled")).toList()
        : List.of();
  }

  /**
   * The columns that a label such as "late,broken" names; empty unless it names several. Throws
   * INVALID_DATASET if one has no flags.
   */
  public static List<TagSurvey> named(String label, List<TagSurvey> columns) {
    List<String> names = List.of(label.split(",", -1));
    List<TagSurvey> found =
        columns.stream()
            .filter(column ->
                names.stream().map(String::strip).anyMatch(column.column()::equalsIgnoreCase))
            .toList();
    if (found.size() != names.size() || found.size() < 2) {
      return List.of();
    }
    found.forEach(FlagColumns::requireFlags);
    return found;
  }

  private static void requireFlags(TagSurvey column) {
    Optional<String> other = column.cells().stream().filter(cell -> !isFlag(cell)).findFirst();
    if (other.isPresent()) {
      throw DatasetErrors.invalidOption(
          "label",
          "Each of several columns of labels has 0 or 1, but %s has \"%s\"."
              .formatted(Words.printable(column.column()), Words.printable(other.get())));
    }
  }

  /** Joins the labels of a row whose columns have these names. */
  public static Function<List<String>, String> reader(List<TagSurvey> flags, List<String> names) {
    int[] places = flags.stream().mapToInt(column -> names.indexOf(column.column())).toArray();
    return row ->
        IntStream.of(places)
            .filter(at -> at >= 0 && isSet(row.get(at)))
            .mapToObj(names::get)
            .collect(Collectors.joining(TagLabel.JOINER));
  }

  public static DataWarning note(List<TagSurvey> flags) {
    List<String> names = flags.stream().map(TagSurvey::column).toList();
    return DataWarning.of(ImportNote.LABELS_IN_COLUMNS, Map.of(), Words.some(names, 20));
  }

  static boolean isFlag(String cell) {
    String text = cell.strip();
    return isSet(text)
        || YesNoCells.parse(text) == 0
        || UNSET.matcher(text).matches()
        || GapWords.isCertain(text);
  }

  static boolean isSet(String cell) {
    return YesNoCells.parse(cell.strip()) == 1 || SET.matcher(cell.strip()).matches();
  }
}
