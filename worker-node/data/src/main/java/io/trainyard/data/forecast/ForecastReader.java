package io.trainyard.data.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.ListingColumns;
import io.trainyard.data.table.column.TableColumn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/** Reads a table of series as a dataset of examples. Holds the series in memory. Blocking. */
public final class ForecastReader {
  /** The history of a model, in 32-bit numbers; the file of a model has room for twice as many. */
  private static final int MAX_STORED = 1_200_000;

  /** Several of these at one time are measurements of the same thing, so they are not added up. */
  private static final Pattern LEVEL_NAME =
      Pattern.compile(
          "(?iu).*(temp|price|preis|rate|ratio|humid|pressure|level|speed|percent|score|index|%).*");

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
    if (upload.test().isPresent()
        || options.testShare() != null
        || options.predict() == LabelKind.CLASSES) {
      throw DatasetErrors.invalidOption("horizon", ReasonCode.FORECAST_OPTIONS);
    }
    return new ForecastReader(head, options).read();
  }

  private ParsedDataset read() throws IOException {
    Observations rows = Observations.read(columns.head().table(), layout());
    if (rows.rows() == 0) {
      throw DatasetErrors.invalidOption("timeColumn", ReasonCode.FORECAST_NEEDS_TIMES);
    }
    rows.dropStrayTimes();
    StepDetection detection = new StepDetection(rows.timesOfSeries());
    TimeStep step =
        TimeCells.isNumber(columns.timeFormat()) ? ofNumbers(detection) : detection.ofDates();
    SeriesGrid grid = new SeriesGrid(rows, step);
    ForecastSource source = source(rows, grid);
    List<Series> found = grid.series(source.sums());
    List<Series> all = found.stream().filter(one -> one.length() > 0).toList();
    int horizon = horizon(all, step);
    int stored = storedSteps(all, source, horizon);
    List<Series> kept =
        all.stream().map(one -> one.before(one.end(), source, horizon, stored)).toList();
    Examples examples = Examples.of(all, source, step, horizon, cutoff(all, kept, horizon, stored));
    ForecastPreparation preparation =
        examples.preparation(kept.stream().map(Series::stored).toList());
    List<String> notes = new ArrayList<>(ForecastSummary.aboutRows(source, rows, grid));
    notes.addAll(ForecastSummary.aboutShortSeries(found));
    return new ForecastSummary(columns, preparation, all).dataset(examples, notes);
  }

  /**
   * Without a backtest, a model would have neither verdict nor range. If series follow each other,
   * the usual cutoff can lie between them, so the longest one decides.
   */
  private static long cutoff(List<Series> all, List<Series> kept, int horizon, int stored) {
    Series longest = all.stream().max(Comparator.comparingInt(Series::length)).orElseThrow();
    return LongStream.of(
            Horizons.cutoff(all, horizon, stored),
            Horizons.cutoff(List.of(longest), horizon, stored))
        .filter(cutoff -> kept.stream().anyMatch(one -> hasBacktest(one, cutoff, horizon)))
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
        labelCell(columns.label()),
        inputs.stream().map(input -> InputColumns.cell(input.column(), input.word())).toList());
  }

  /** One large sale among small ones is no gap, as it would be among the inputs of a table. */
  static Observations.Cell labelCell(TableColumn label) {
    return InputColumns.cell(ListingColumns.asNumberLabel(label), null);
  }

  private ForecastSource source(Observations rows, SeriesGrid grid) {
    boolean events = 4 * grid.steps(values -> values > 1) > grid.steps(values -> values > 0);
    List<String> time = columns.time().stream().map(TableColumn::name).toList();
    return new ForecastSource(
        time.size() > 1 ? TimeParts.NAME : time.get(0),
        time.size() > 1 ? time : List.of(),
        columns.timeFormat(),
        columns.ids().stream().map(TableColumn::name).toList(),
        columns.label().name(),
        events && !LEVEL_NAME.matcher(columns.label().name()).matches(),
        InputColumns.describe(inputs, rows, grid));
  }

  private int horizon(List<Series> all, TimeStep step) {
    long values = all.stream().mapToLong(one -> one.known().count()).max().orElse(0);
    if (values < Horizons.FEWEST_VALUES) {
      throw DatasetErrors.invalidFile(
          ReasonCode.FORECAST_TOO_SHORT, values, Horizons.FEWEST_VALUES);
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
    if (kept < 2L * horizon && all.stream().anyMatch(one -> one.length() > kept)) {
      throw DatasetErrors.invalidOption(
          "horizon", ReasonCode.FORECAST_TOO_MANY_SERIES, all.size(), Math.max(1, room / 3));
    }
    // Backtests start a few horizons before the end, and need their own past.
    return (int) Math.min(kept, Series.CONTEXT + 8L * horizon);
  }
}
