package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.column.CodeDetection;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The columns whose equal cells keep rows in one split.
 *
 * @param key empty if no column does
 * @param id the column among them that only names the groups, if there is one
 * @param warnings about repeated ids that the user has not decided on
 */
record GroupColumn(List<TableColumn> key, @Nullable TableColumn id, List<DataWarning> warnings) {
  static final GroupColumn NONE = new GroupColumn(List.of(), null, List.of());

  private static final int MAX_CANDIDATES = 6;

  /** Throws INVALID_DATASET if the user named a column that cannot have the groups. */
  static GroupColumn of(TableScan table) throws IOException {
    String asked = table.options().group();
    if (asked != null) {
      return asked.equals(UploadOptions.NO_GROUP) ? NONE : ofId(named(table, asked), List.of());
    }
    if (table.options().split() == SplitKind.TIME) {
      return NONE;
    }
    GroupColumn ids =
        read(table).stream()
            .filter(candidate -> candidate.ids().certainty() != RepeatedIds.Certainty.NONE)
            .filter(candidate -> !candidate.isStanding())
            .min(Comparator.comparing(candidate -> candidate.ids().certainty()))
            .map(candidate -> detected(table, candidate.column(), candidate.ids()))
            .orElse(NONE);
    List<TableColumn> key = ids.key().isEmpty() ? Individuals.keyOf(table) : List.of();
    return key.isEmpty() ? ids : ofIndividuals(key);
  }

  private static GroupColumn ofId(TableColumn column, List<DataWarning> warnings) {
    return new GroupColumn(List.of(column), column, warnings);
  }

  /** A number that tells individuals apart may be their income, so it stays an input. */
  private static GroupColumn ofIndividuals(List<TableColumn> key) {
    List<DataWarning> note =
        List.of(
            DataWarning.of(
                ImportNote.ROWS_GROUPED, Map.of("group", UploadOptions.NO_GROUP), names(key)));
    return key.size() == 1 && key.get(0).use() == ColumnUse.CATEGORY
        ? ofId(key.get(0), note)
        : new GroupColumn(key, null, note);
  }

  static String names(List<TableColumn> key) {
    return String.join(", ", key.stream().map(column -> Words.printable(column.name())).toList());
  }

  /** The columns without the id as an input, because new rows have other ids. */
  List<TableColumn> leftOutOf(TableScan table) {
    return table.columns().stream()
        .map(candidate ->
            candidate.equals(id) && isDispensable(table, candidate)
                ? candidate.leftOut(ImportNote.COLUMN_GROUPS.sentence())
                : candidate)
        .toList();
  }

  private static boolean isDispensable(TableScan table, TableColumn column) {
    return !TableScan.isLeftOutByUser(column)
        && !table.isAskedInput(column)
        && !column.text()
        && table.columns().stream().anyMatch(other -> other.isInput() && !other.equals(column));
  }

  private static TableColumn named(TableScan table, String name) {
    int index = ColumnDetection.find(table.layout(), "group", name);
    return table.columns().stream()
        .filter(column -> column.index() == index && column.use() != ColumnUse.CLASS)
        .findFirst()
        .orElseThrow(() ->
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
            .map(column -> Candidate.of(column, table))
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
    static Candidate of(TableColumn column, TableScan table) {
      return new Candidate(
          column,
          new RepeatedIds(
              column.name(),
              ColumnPreviews.of(column).distinct() >= ColumnPreview.MAX_COUNTED,
              table.labelColumn().isNumberLabel(),
              table.rowCount(),
              RepeatedIds.MIN_IDS));
    }

    /** New rows have the same shops and products, so it is no leak that these hint at the label. */
    boolean isStanding() {
      return ids.certainty() == RepeatedIds.Certainty.PERHAPS
          && CodeDetection.namesPlacesOrProducts(column);
    }
  }

  private static GroupColumn detected(TableScan table, TableColumn column, RepeatedIds ids) {
    boolean grouped =
        ids.certainty() != RepeatedIds.Certainty.PERHAPS
            && (!column.isInput() || isDispensable(table, column));
    List<DataWarning> warnings = List.of(ids.warning(grouped, TableScan.inCommand(column)));
    return grouped ? ofId(column, warnings) : new GroupColumn(List.of(), null, warnings);
  }
}
