package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.leak.RepeatedIds;
import io.trainyard.data.tags.TagSurvey;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The groups that a table beside files gives them, such as their recordings or patients.
 *
 * @param column null if no column does
 * @param warning about repeated ids that the user has not decided on
 */
record ListedGroups(
    @Nullable String column, ListedValues<Long> groups, Optional<DataWarning> warning) {
  private static final int MAX_CANDIDATES = 10;

  /** Lower than for rows: the column is no input, so grouping by it loses nothing. */
  private static final int MIN_IDS = 6;

  /** With fewer ids for each label, the ids name classes and cannot fill all three splits. */
  private static final int IDS_OF_LABEL = 3;

  /**
   * @param labels null if they come from elsewhere
   * @param classOf gives the class of a file by its name, if no table does
   * @param test whether the column was found in the training archive, so that tables may lack it
   */
  static ListedGroups of(
      List<FileListing> tables,
      @Nullable LabelTable labels,
      Function<String, Optional<String>> classOf,
      FileNames files,
      @Nullable String asked,
      boolean test)
      throws IOException {
    if (asked == null && !tables.isEmpty() && !test) {
      RepeatedIds ids = detected(tables.get(0), labels, classOf).orElse(null);
      boolean grouped = ids != null && ids.certainty() != RepeatedIds.Certainty.PERHAPS;
      return read(
          tables,
          files,
          ids != null && grouped ? ids.column() : null,
          Optional.ofNullable(ids).map(repeated -> repeated.warning(grouped, repeated.column())));
    }
    String column = UploadOptions.NO_GROUP.equals(asked) ? null : asked;
    if (column != null && !test && tables.stream().allMatch(table -> table.find(column) < 0)) {
      throw DatasetErrors.invalidOption(
          "group", ReasonCode.GROUP_NEEDS_TABLE, Words.printable(column));
    }
    return read(tables, files, column, Optional.empty());
  }

  private static ListedGroups read(
      List<FileListing> tables,
      FileNames files,
      @Nullable String column,
      Optional<DataWarning> warning)
      throws IOException {
    ListedValues<Long> groups = new ListedValues<>(files);
    for (FileListing table : tables) {
      int at = column == null ? -1 : table.find(column);
      if (at >= 0) {
        table
            .rows()
            .forEach(row -> groups.of(table).put(table.nameIn(row), RepeatedIds.key(row.get(at))));
      }
    }
    return new ListedGroups(column, groups, warning);
  }

  private static Optional<RepeatedIds> detected(
      FileListing table, @Nullable LabelTable labels, Function<String, Optional<String>> classOf)
      throws IOException {
    boolean numbers = labels != null && labels.numberName().isPresent();
    Map<Integer, RepeatedIds> candidates = new TreeMap<>();
    table.columns().stream()
        .filter(column ->
            column.cells().size() >= MIN_IDS
                && (labels == null || !labels.hasColumn(column.column()))
                && !column.hasMarks()
                && mayHaveIds(column, table))
        .sorted(Comparator.comparing(column -> IdName.of(column.column())))
        .limit(MAX_CANDIDATES)
        .forEach(column ->
            candidates.put(
                table.find(column.column()),
                new RepeatedIds(
                    column.column(),
                    column.cells().size() > ClassNumbering.MAX_CLASSES,
                    numbers,
                    table.size(),
                    MIN_IDS)));
    Set<String> different = new HashSet<>();
    table
        .rows()
        .forEach(row -> {
          String label =
              (labels == null ? classOf.apply(table.nameIn(row)) : labels.of(table, row))
                  .orElse(null);
          if (label != null) {
            different.add(
                numbers || (labels != null && labels.tagLabel().isPresent()) ? "" : label);
            double value = numbers ? Double.parseDouble(label) : label.hashCode();
            candidates.forEach((at, ids) -> ids.add(row.get(at), value));
          }
        });
    return candidates.values().stream()
        .filter(ids ->
            ids.count() >= IDS_OF_LABEL * different.size()
                && ids.certainty() != RepeatedIds.Certainty.NONE)
        .min(Comparator.comparing(RepeatedIds::certainty));
  }

  /** Sizes and durations are no ids, however well they agree with the label. */
  private static boolean mayHaveIds(TagSurvey column, FileListing table) {
    return IdName.of(column.column()) != IdName.OTHER
        || column.column().matches("(?i).*(file|source|src|record|video|clip|study|case|group).*")
        || !table.rows().numberColumns().contains(column.column());
  }

  long of(ArchivePath file, Split split) {
    return groups.find(file, split).map(ListedValues.Found::value).orElse(0L);
  }
}
