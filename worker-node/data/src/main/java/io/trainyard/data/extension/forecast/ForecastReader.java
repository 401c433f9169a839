package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.holiday.Holidays;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.column.ZeroWarnings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads a table of series as a dataset of examples. Holds the series in memory. Blocking. */
public final class ForecastReader {
  /** The limit for the floats of a model's history; its file has room for twice as many. */
  private static final int MAX_STORED = 1_200_000;

  private final UploadOptions options;
  private final ForecastColumns columns;
  private final List<InputColumns.Candidate> inputs;

  private ForecastReader(TableHead head, UploadOptions options) throws IOException {
    this.options = options;
    this.columns = ForecastColumns.of(head, options);
    this.inputs = InputColumns.of(columns, options);
  }

  /** Throws INVALID_DATASET if the table has no series that can be forecast. */
  public static ParsedDataset read(TableHead head, Upload upload) throws IOException {
    UploadOptions options = upload.options();
    if (options.testShare() != null
        || (options.predict() != null && options.predict().isOneClass())) {
      throw DatasetErrors.invalidOption("horizon", ReasonCode.FORECAST_OPTIONS);
    }
    head.table().checkGaps();
    return new ForecastReader(head, options).read();
  }

  private ParsedDataset read() throws IOException {
    Observations rows = Observations.read(columns.head().table(), layout(), List.of());
    if (rows.rows() == 0) {
      throw DatasetErrors.invalidOption("timeColumn", ReasonCode.FORECAST_NEEDS_TIMES);
    }
    CleanRows clean = CleanRows.of(rows, columns.timeFormat(), asked(), KnownHistory.NONE);
    StepDetection detection = new StepDetection(rows.timesOfSeries());
    TimeStep step = columns.timeFormat().isNumber() ? ofNumbers(detection) : detection.ofDates();
    SeriesGrid own = new SeriesGrid(rows, step);
    ReadingDetection guess =
        new ReadingDetection(
            rows, clean.order(), own, LabelNameMeaning.of(columns.labelName()), asked());
    TimeStep wanted = guess.step(detection);
    SeriesGrid grid = wanted.equals(step) ? own : new SeriesGrid(rows, wanted);
    int far = Objects.requireNonNullElse(options.series().horizon(), Integer.MAX_VALUE);
    SeriesReading reading = guess.reading(grid);
    ParsedDataset dataset =
        dataset(grid, ResampledSeries.of(grid, reading, far, KnownHistory.NONE), clean.warnings());
    return grid != own && guess.sumsUnequalParts(reading)
        ? dataset.with(DataWarning.of(ImportNote.FORECAST_UNEVEN, Map.of("combine", "mean")))
        : dataset;
  }

  private ReadingOptions asked() {
    ReadingOptions given =
        Objects.requireNonNullElse(options.series().reading(), ReadingOptions.NONE);
    return columns.label() != null
        ? given
        : new ReadingOptions(
            given.every(),
            Combine.COUNT,
            given.missing(),
            given.holidays(),
            given.keepPartial(),
            given.keepFarTimes());
  }

  private ParsedDataset dataset(
      SeriesGrid grid, ResampledSeries made, List<DataWarning> aboutRows) {
    TimeStep step = grid.step();
    ForecastSource source = source(grid, made.reading());
    List<Series> all = made.series().stream().filter(Series::hasValue).toList();
    int horizon = horizon(all, step);
    List<Series> current = EndedSeries.of(all, step, made.reading(), horizon).current(all);
    int stored = storedSteps(all, source, horizon);
    List<Series> kept =
        all.stream().map(series -> series.before(series.end(), source, horizon, stored)).toList();
    ForecastExamples examples =
        ForecastExamples.of(
            all, source, step, horizon, cutoff(current, all, kept, horizon, stored));
    ForecastPreparation preparation =
        examples.preparation(kept.stream().map(Series::stored).toList());
    List<String> notes = new ArrayList<>(ForecastSummary.aboutRows(source, grid));
    notes.addAll(ForecastSummary.aboutSeries(made.series(), current));
    long end = all.stream().mapToLong(Series::end).max().orElseThrow();
    Holidays.of(source)
        .ifPresent(days -> notes.addAll(days.notes(DayDeviations.dateOf(step, end))));
    SpecialDays.note(current, source, step, horizon).ifPresent(notes::add);
    return new ForecastSummary(columns, preparation, all)
        .dataset(
            examples,
            notes,
            Stream.of(aboutDashes(), aboutRows, made.warnings(grid, source.label()))
                .flatMap(List::stream)
                .toList());
  }

  private List<DataWarning> aboutDashes() {
    return ZeroWarnings.ofDashes(usedColumns().toList(), options);
  }

  private Stream<TableColumn> usedColumns() {
    return Stream.concat(
        Stream.ofNullable(columns.label()), inputs.stream().map(InputColumns.Candidate::column));
  }

  /**
   * Without a backtest, a model would have neither verdict nor range. If series follow each other,
   * the usual cutoff can lie between them, so the longest one decides.
   */
  private static long cutoff(
      List<Series> current, List<Series> all, List<Series> kept, int horizon, int stored) {
    Series longest = all.stream().max(Comparator.comparingInt(Series::length)).orElseThrow();
    boolean testable =
        current.stream()
            .anyMatch(series -> series.length() >= Math.max(Horizons.MIN_VALUES, 3 * horizon));
    return LongStream.of(
            Horizons.cutoff(testable ? current : all, horizon, stored),
            Horizons.cutoff(List.of(longest), horizon, stored))
        .filter(cutoff -> kept.stream().anyMatch(series -> hasBacktest(series, cutoff, horizon)))
        .findFirst()
        .orElseThrow(() -> DatasetErrors.invalidFile(ReasonCode.FORECAST_TOO_SPARSE));
  }

  private static boolean hasBacktest(Series series, long cutoff, int horizon) {
    long origin = Math.max(cutoff, series.end() - horizon);
    return series.first() < cutoff
        && series.end() > cutoff
        && LongStream.range(origin - Series.CONTEXT, origin)
            .anyMatch(time -> !Float.isNaN(series.valueAt(time)));
  }

  private static TimeStep ofNumbers(StepDetection detection) {
    if (detection.times().stream().flatMapToDouble(DoubleStream::of).anyMatch(t -> t % 1 != 0)) {
      throw DatasetErrors.invalidOption("timeColumn", ReasonCode.FORECAST_NEEDS_TIMES);
    }
    return detection.ofNumbers();
  }

  private Observations.Layout layout() {
    return new Observations.Layout(
        ForecastColumns.times(columns.time(), columns.timeFormat()),
        columns.ids().stream().map(TableColumn::index).toList(),
        columns.label() == null
            ? Observations.Cell.ONE
            : labelCell(columns.label(), columns.label().unit()),
        inputs.stream()
            .map(input -> InputColumns.cell(input.column(), input.word(), input.column().unit()))
            .toList());
  }

  /** One large sale among small ones is no gap, as it would be among the inputs of a table. */
  static Observations.Cell labelCell(TableColumn label, Unit unit) {
    return InputColumns.cell(label.asNumberLabel(), null, unit);
  }

  private ForecastSource source(SeriesGrid grid, SeriesReading reading) {
    List<String> time = columns.time().stream().map(TableColumn::name).toList();
    return new ForecastSource(
        time.size() > 1 ? TimeParts.NAME : time.get(0),
        time.size() > 1 ? time : List.of(),
        columns.timeFormat(),
        columns.ids().stream().map(TableColumn::name).toList(),
        columns.labelName(),
        reading.gathered() && reading.combine().addsUp(),
        InputColumns.describe(inputs, grid.rows(), grid),
        reading,
        usedColumns()
            .filter(column -> column.unit().certain())
            .collect(Collectors.toMap(TableColumn::name, column -> column.unit().sign())));
  }

  private int horizon(List<Series> all, TimeStep step) {
    long values = all.stream().mapToLong(series -> series.known().count()).max().orElse(0);
    if (values < Horizons.MIN_VALUES) {
      throw DatasetErrors.invalidFile(ReasonCode.FORECAST_TOO_SHORT, values, Horizons.MIN_VALUES);
    }
    Integer asked = options.series().horizon();
    if (asked != null && asked > values) {
      throw DatasetErrors.invalidOption("horizon", ReasonCode.FORECAST_TOO_FAR, asked, values);
    }
    return asked != null ? asked : Horizons.usual(step, values);
  }

  /** With many series, each keeps only its latest values. */
  private static int storedSteps(List<Series> all, ForecastSource source, int horizon) {
    long room = MAX_STORED / all.size() / (1 + source.inputs().size());
    long kept = room - (source.inputs().isEmpty() ? 0 : horizon);
    if (kept < 2L * horizon && all.stream().anyMatch(series -> series.length() > kept)) {
      throw DatasetErrors.invalidOption(
          "horizon", ReasonCode.FORECAST_TOO_MANY_SERIES, all.size(), Math.max(1, room / 3));
    }
    // Backtests start a few horizons before the end, and need their own past.
    return (int) Math.min(kept, Series.CONTEXT + 8L * horizon);
  }
}
