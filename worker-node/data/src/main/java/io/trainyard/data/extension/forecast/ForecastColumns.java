package io.trainyard.data.extension.forecast;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a table that have the time, the label and the ids of its series.
 *
 * @param time one column, or those of {@link TimeParts}
 * @param label null if the rows are counted
 */
public record ForecastColumns(
    TableHead head,
    List<TableColumn> time,
    NumericColumnFormat timeFormat,
    @Nullable TableColumn label,
    List<TableColumn> ids) {
  /** Only a unit may follow the word: "time studied" and "year built" are no times of a series. */
  private static final Pattern TIME_NAME =
      Pattern.compile(
          "(?i)(date|time[ _]?(stamp|step|point|index)?|datetime|zeit|zeitstempel|datum|year|month"
              + "|ds|jahr|monat)([ _]?(s|secs?|seconds|ms|millis|us|ns|utc))? ?([(\\[].*)?");

  /** Throws INVALID_DATASET that names the option which decides. */
  static ForecastColumns of(TableHead head, UploadOptions options) throws IOException {
    List<TableColumn> given = givenIds(head, options.series().idColumn());
    List<TableColumn> others = new ArrayList<>(wanted(head, options));
    others.removeAll(given);
    String asked = options.series().timeColumn();
    Optional<TableColumn> single =
        asked == null ? findTime(head) : Optional.of(named(head, "timeColumn", asked));
    TimeParts parts =
        TimeParts.among(head, others)
            .filter(found -> single.map(found.columns()::contains).orElse(true))
            .orElse(null);
    List<TableColumn> time = parts == null ? single.stream().toList() : parts.columns();
    if (time.isEmpty()) {
      throw DatasetErrors.invalidOption("timeColumn", ReasonCode.FORECAST_NEEDS_TIMES);
    }
    others.removeAll(time);
    NumericColumnFormat format =
        parts == null
            ? timeFormat(head, time.get(0), options)
            : NumericColumnFormat.DATE_YEAR_FIRST;
    ToDoubleFunction<Row> times = times(time, format);
    ReadingOptions reading =
        Objects.requireNonNullElse(options.series().reading(), ReadingOptions.NONE);
    boolean countable = reading.combine() == null && isCrowded(head, times);
    TableColumn label =
        reading.combine() == Combine.COUNT
            ? null
            : label(head, options.label(), time, times, others, countable);
    List<TableColumn> words =
        others.stream().filter(column -> column.use() != ColumnUse.NUMBER).toList();
    // Where each series has one row at a time, a name such as visitor_no means a quantity.
    if (label == null
        && countable
        && words.size() < others.size()
        && !IdDetection.find(head, times, words).isEmpty()) {
      label = label(head, options.label(), time, times, others, false);
    }
    others.remove(label);
    return new ForecastColumns(
        head, time, format, label, given.isEmpty() ? IdDetection.find(head, times, others) : given);
  }

  String labelName() {
    return label == null ? "rows" : label.name();
  }

  /** Returns whether the first rows share their steps, as receipts do. */
  private static boolean isCrowded(TableHead head, ToDoubleFunction<Row> time) throws IOException {
    DoubleStream.Builder found = DoubleStream.builder();
    try (DataRows rows = head.table().rows().open()) {
      Row row = new Row();
      for (int i = 0; i < head.rows().size() && rows.read(row); i++) {
        found.add(time.applyAsDouble(row));
      }
    }
    double[] times =
        found
            .build()
            .filter(candidate -> Math.abs(candidate) < Observations.LATEST)
            .sorted()
            .toArray();

    if (times.length == 0 || TimeCells.isPlainNumber(times[times.length - 1])) {
      return false;
    }
    TimeStep step =
        new StepDetection(List.of(DoubleStream.of(times).distinct().toArray())).ofDates();
    long steps = DoubleStream.of(times).mapToLong(step::indexOf).distinct().count();
    return !Shares.isNearlyAll(steps, times.length);
  }

  static ToDoubleFunction<Row> times(List<TableColumn> time, NumericColumnFormat format) {
    TimeParts parts = new TimeParts(time);
    return time.size() > 1
        ? row -> parts.of(row::cell)
        : new Observations.Cell(time.get(0).index(), TimeCells.parser(format))::of;
  }

  /** The first column of dates, or else one of years or of numbers that is named like a time. */
  public static Optional<TableColumn> findTime(TableHead head) {
    return Stream.concat(
            head.columns().stream().filter(column -> hasDates(head, column)),
            head.columns().stream().filter(column -> hasYears(head, column)))
        .filter(column -> column.profile().varies())
        .findFirst();
  }

  public static boolean hasDates(TableHead head, TableColumn column) {
    return column.use() == ColumnUse.DATE
        ? column.syntax() != NumericColumnFormat.TIME
        : head.cells(column).noneMatch(cell -> Double.isNaN(TimeCells.quarter(cell)));
  }

  private static boolean hasYears(TableHead head, TableColumn column) {
    return column.use() == ColumnUse.NUMBER
        && head.cells(column).allMatch(cell -> cell.matches("\\d*"))
        && (TIME_NAME.matcher(column.name()).matches()
            || (head.counts(column)
                && head.cells(column).allMatch(cell -> cell.matches("(1[5-9]|20)\\d\\d"))));
  }

  /** Leaves out the columns that the user has excluded, and those that only number the rows. */
  static List<TableColumn> wanted(TableHead head, UploadOptions options) {
    List<TableColumn> leftOut =
        AskedColumns.withUse(options, ColumnUse.LEFT_OUT)
            .map(name -> named(head, "columnUses", name))
            .toList();
    return head.columns().stream()
        .filter(column -> !leftOut.contains(column) && !TableHead.isEmpty(column))
        .filter(column ->
            !head.header()
                || !head.table().layout().unnamed().get(column.index())
                || column.use() == ColumnUse.DATE)
        .toList();
  }

  private static List<TableColumn> givenIds(TableHead head, @Nullable String asked) {
    if (asked == null) {
      return List.of();
    }
    boolean one = head.table().layout().names().contains(asked);
    return (one ? Stream.of(asked) : Pattern.compile(",").splitAsStream(asked))
        .map(name -> named(head, "idColumn", name.strip()))
        .distinct()
        .toList();
  }

  private static @Nullable TableColumn label(
      TableHead head,
      @Nullable String asked,
      List<TableColumn> time,
      ToDoubleFunction<Row> times,
      List<TableColumn> others,
      boolean countable)
      throws IOException {
    List<TableColumn> numbers =
        new ArrayList<>(
            (asked == null ? others.stream() : Stream.of(named(head, "label", asked)))
                .filter(column -> column.use() == ColumnUse.NUMBER && !time.contains(column))
                .toList());
    if (countable) {
      boolean counter = numbers.removeIf(column -> LabelNameMeaning.isCounter(head, column));
      if (numbers.isEmpty() && (counter || asked == null)) {
        return null;
      }
    }
    if (numbers.stream().anyMatch(column -> column.profile().varies())) {
      numbers.removeIf(column -> !column.profile().varies());
    }
    if (numbers.size() > 1) {
      numbers.removeAll(IdDetection.find(head, times, others));
    }
    if (numbers.size() > 1) {
      List<String> names = numbers.stream().map(TableColumn::name).toList();
      CodedReason why = CodedReason.of(ReasonCode.FORECAST_WHICH_LABEL, Words.some(names, 10));
      throw DatasetErrors.unclearLabel(why.sentence(), names)
          .withReason(ReasonCode.FORECAST_WHICH_LABEL, Words.some(names, 10));
    }
    return numbers.stream()
        .findFirst()
        .orElseThrow(() -> DatasetErrors.invalidOption("label", ReasonCode.FORECAST_NEEDS_NUMBER));
  }

  private static TableColumn named(TableHead head, String option, String asked) {
    return head.columns().get(ColumnDetection.find(head.table().layout(), option, asked));
  }

  /**
   * How the times are written. If all dates fit both orders, as 1/2/2024 does, the right one leaves
   * fewer steps empty.
   */
  static NumericColumnFormat timeFormat(TableHead head, TableColumn time, UploadOptions options) {
    NumericColumnFormat found = time.syntax();
    if (found == null
        || found == NumericColumnFormat.TIME
        || found == NumericColumnFormat.YES_NO
        || head.cells(time).allMatch(TimeCells::isCompactMonth)) {
      return NumericColumnFormat.DATE_YEAR_FIRST;
    }
    boolean dayFirst = found == NumericColumnFormat.DATE_DAY_FIRST;
    NumericColumnFormat other =
        dayFirst ? NumericColumnFormat.DATE_MONTH_FIRST : NumericColumnFormat.DATE_DAY_FIRST;
    boolean open =
        options.dayFirst() == null && (dayFirst || found == NumericColumnFormat.DATE_MONTH_FIRST);
    return open && steps(head, time, other) < steps(head, time, found) ? other : found;
  }

  /** Returns how many steps the first rows span, or Long.MAX_VALUE if one is unreadable. */
  private static long steps(TableHead head, TableColumn time, NumericColumnFormat format) {
    CellParser parser = TimeCells.parser(format);
    CellParser usual = TimeCells.parser(Objects.requireNonNull(time.syntax()));
    double[] times =
        head.cells(time)
            .filter(cell -> !Double.isNaN(usual.parse(cell)))
            .mapToDouble(parser::parse)
            .sorted()
            .distinct()
            .toArray();
    if (times.length == 0 || Double.isNaN(times[times.length - 1])) {
      return Long.MAX_VALUE;
    }
    TimeStep step = new StepDetection(List.of(times)).ofDates();
    return step.indexOf(times[times.length - 1]) - step.indexOf(times[0]);
  }
}
