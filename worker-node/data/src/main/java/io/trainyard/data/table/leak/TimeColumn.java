package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** A column of dates or of Unix timestamps, and whether the rows follow it. Not thread-safe. */
final class TimeColumn {
  private static final int MAX_CANDIDATES = 10;
  private static final int MIN_STEPS = 20;

  /** One step in this many may go back, as where the days of the next shop begin. */
  private static final int RARE = 50;

  /** A smaller number in a column such as "time" is a duration. */
  private static final double FIRST_TIMESTAMP = 5e8;

  private static final Pattern TIMESTAMP_NAME = Pattern.compile("(?i).*(time|date|epoch).*|ts");

  /** New rows do not have later dates of birth. */
  private static final Pattern BIRTH = Pattern.compile("(?i).*(birth|born|geb|nacim|naiss).*|dob");

  private final TableColumn column;
  private final CellParser parser;
  private double earliest = Double.POSITIVE_INFINITY;
  private double latest = Double.NEGATIVE_INFINITY;
  private double last = Double.NaN;
  private long forward;
  private long back;

  private TimeColumn(TableColumn column) {
    this.column = column;
    this.parser = CellParser.of(Objects.requireNonNull(column.syntax()));
  }

  /** The first column that the rows follow, or else the first that the user has not left out. */
  static Optional<TimeColumn> of(TableScan table) throws IOException {
    List<TimeColumn> candidates =
        table.columns().stream()
            .filter(column -> hasDates(column) || mayHaveTimestamps(column))
            .limit(MAX_CANDIDATES)
            .map(TimeColumn::new)
            .toList();
    if (!candidates.isEmpty()) {
      table.rows().forEach(row -> candidates.forEach(time -> time.add(row)));
    }
    return candidates.stream()
        .filter(TimeColumn::hasTimes)
        .filter(time -> time.isOrdered() || !TableScan.isLeftOutByUser(time.column))
        .min(Comparator.comparing(time -> !time.isOrdered()));
  }

  TableColumn column() {
    return column;
  }

  /** Returns NaN for a gap. */
  double parse(CharSequence cell) {
    return parser.parse(cell);
  }

  boolean isOfEvents() {
    return !BIRTH.matcher(column.name()).matches();
  }

  DataWarning note() {
    return DataWarning.of(
        ImportNote.TESTED_ON_LATEST,
        Map.of("split", SplitKind.RANDOM.word()),
        Words.printable(column.name()));
  }

  /** Proposes a split by time. */
  DataWarning warning() {
    return DataWarning.of(
        ImportNote.ORDERED_IN_TIME,
        Map.of("split", SplitKind.TIME.word()),
        Words.printable(column.name()),
        ValueText.of(isOrdered() && back > forward ? latest : earliest, column.syntax()),
        ValueText.of(isOrdered() && back > forward ? earliest : latest, column.syntax()));
  }

  private static boolean hasDates(TableColumn column) {
    NumericColumnFormat syntax = column.syntax();
    return column.use() != ColumnUse.CLASS && syntax != null && syntax.isDate();
  }

  private static boolean mayHaveTimestamps(TableColumn column) {
    NumericColumnFormat syntax = column.syntax();
    return column.use() != ColumnUse.CLASS
        && syntax != null
        && syntax.isNumber()
        && TIMESTAMP_NAME.matcher(column.name()).matches();
  }

  private void add(Row row) {
    double time = parse(row.cell(column.index()));
    if (!Double.isNaN(time)) {
      forward += time > last ? 1 : 0;
      back += time < last ? 1 : 0;
      earliest = Math.min(earliest, time);
      latest = Math.max(latest, time);
      last = time;
    }
  }

  private boolean hasTimes() {
    return earliest < latest && (hasDates(column) || earliest >= FIRST_TIMESTAMP);
  }

  boolean isOrdered() {
    return forward + back >= MIN_STEPS && RARE * Math.min(forward, back) <= forward + back;
  }
}
