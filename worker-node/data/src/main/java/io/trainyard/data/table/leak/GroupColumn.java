package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The column whose equal cells keep rows in one split.
 *
 * @param column null if no column does
 * @param warnings about repeated ids that the user has not decided on
 */
record GroupColumn(@Nullable TableColumn column, List<DataWarning> warnings) {
  static final GroupColumn NONE = new GroupColumn(null, List.of());

  private static final int MAX_CANDIDATES = 6;

  /** Throws INVALID_DATASET if the user named a column that cannot have the groups. */
  static GroupColumn of(TableScan table) throws IOException {
    String asked = table.options().group();
    if (asked != null) {
      return asked.equals(UploadOptions.NO_GROUP)
          ? NONE
          : new GroupColumn(named(table, asked), List.of());
    }
    return table.options().split() != null
        ? NONE
        : read(table).stream()
            .filter(candidate -> candidate.ids().certainty() != RepeatedIds.Certainty.NONE)
            .min(Comparator.comparing(candidate -> candidate.ids().certainty()))
            .map(candidate -> detected(table, candidate.column(), candidate.ids()))
            .orElse(NONE);
  }

  /** The columns without this one as an input, because new rows have other ids. */
  List<TableColumn> leftOutOf(TableScan table) {
    return table.columns().stream()
        .map(
            candidate ->
                candidate.equals(column) && isDispensable(table, candidate)
                    ? leftOut(candidate)
                    : candidate)
        .toList();
  }

  private static boolean isDispensable(TableScan table, TableColumn column) {
    return !TableScan.isLeftOutByUser(column)
        && !table.isAskedInput(column)
        && !column.text()
        && table.columns().stream().anyMatch(other -> other.isInput() && !other.equals(column));
  }

  private static TableColumn leftOut(TableColumn column) {
    return column.leftOut(ImportNote.COLUMN_GROUPS.sentence());
  }

  private static TableColumn named(TableScan table, String name) {
    int index = ColumnDetection.find(table.layout(), "group", name);
    return table.columns().stream()
        .filter(column -> column.index() == index && column.use() != ColumnUse.CLASS)
        .findFirst()
        .orElseThrow(
            () ->
                DatasetErrors.invalidOption(
                    "group",
                    "Column %s is the label or is empty, so it cannot have the groups."
                        .formatted(Words.printable(name))));
  }

  private static List<Candidate> read(TableScan table) throws IOException {
    List<Candidate> candidates =
        table.columns().stream()
            .filter(RepeatedIds::mayHaveIds)
            .sorted(Comparator.comparing(column -> IdName.of(column.name())))
            .limit(MAX_CANDIDATES)
            .map(column -> new Candidate(column, table))
            .toList();
    if (!candidates.isEmpty()) {
      table.rows().forEach(row -> add(row, table.label().applyAsDouble(row), candidates));
    }
    return candidates;
  }

  private static void add(Row row, double label, List<Candidate> candidates) {
    if (!Double.isNaN(label)) {
      candidates.forEach(
          candidate -> candidate.ids().add(row.cell(candidate.column().index()), label));
    }
  }

  private record Candidate(TableColumn column, RepeatedIds ids) {
    Candidate(TableColumn column, TableScan table) {
      this(
          column,
          new RepeatedIds(
              column.name(),
              ColumnPreviews.of(column).distinct() >= ColumnPreview.MAX_COUNTED,
              table.labelColumn().isNumberLabel(),
              table.rowCount(),
              RepeatedIds.MIN_IDS));
    }
  }

  private static GroupColumn detected(TableScan table, TableColumn column, RepeatedIds ids) {
    boolean grouped =
        ids.certainty() != RepeatedIds.Certainty.PERHAPS
            && (!column.isInput() || isDispensable(table, column));
    return new GroupColumn(
        grouped ? column : null, List.of(ids.warning(grouped, TableScan.inCommand(column))));
  }
}
