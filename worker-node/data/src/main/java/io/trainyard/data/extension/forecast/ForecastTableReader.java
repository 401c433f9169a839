package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.reshape.TableForms;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.kind.ForecastTables;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.column.TableColumn;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an uploaded table holds series to forecast, even if no option says so, and reads
 * them.
 */
public final class ForecastTableReader implements ForecastTables {
  private static final int FEW_NUMBERS = 5;
  private static final Set<String> DENSE_STEPS = Set.of("step", "second", "minute");
  private static final Pattern CLASS_NAME =
      Pattern.compile("(?i)(label|class|target|klasse)[ _]?(id|name)?");

  @Override
  public ParsedDataset readOrElse(TableHead head, Upload upload, IOSupplier<ParsedDataset> other)
      throws IOException {
    SeriesOptions series = upload.options().series();
    boolean rowsWanted = series.as() == SeriesOptions.ReadAs.TABLE;
    if (series.wantsForecast() || (!rowsWanted && isPlainSeries(head))) {
      return TableForms.read(head, upload);
    }
    try {
      return other.get();
    } catch (TrainyardException refusal) {
      if (!TableForms.isForecast(head, upload)) {
        throw refusal;
      }
      return TableForms.read(head, upload);
    }
  }

  @Override
  public Optional<DataWarning> hintForRows(
      TableHead head, Upload upload, @Nullable String number, Supplier<Optional<DataWarning>> other)
      throws IOException {
    return TableForms.hint(head, upload, number)
        .or(other)
        .or(() -> hint(head, upload.options(), number));
  }

  /**
   * Returns whether a table is only times and one number. A number with two to five values can be a
   * class instead.
   */
  public static boolean isPlainSeries(TableHead head) {
    return onlyNumber(head)
        .filter(column -> head.distinct(column) > FEW_NUMBERS || !varies(head, column))
        .isPresent();
  }

  private static Optional<TableColumn> onlyNumber(TableHead head) {
    List<TableColumn> all = ForecastColumns.wanted(head, UploadOptions.NONE);
    List<TableColumn> columns =
        all.stream().filter(column -> all.size() == 2 || varies(head, column)).toList();
    TableColumn time = columns.size() == 2 ? ForecastColumns.findTime(head).orElse(null) : null;
    return time != null
            && columns.contains(time)
            && (ForecastColumns.hasDates(head, time) || head.isOrdered(time, 1))
        ? columns.stream().filter(column -> !column.equals(time) && isQuantity(column)).findAny()
        : Optional.empty();
  }

  private static boolean varies(TableHead head, TableColumn column) {
    return head.distinct(column) > 1 || column.profile().varies();
  }

  /** Throws INVALID_DATASET for a table of times and one number. */
  @Override
  public void refuseAsRecordings(TableHead head) throws IOException {
    if (isPlainSeries(head)) {
      String label = ForecastColumns.of(head, UploadOptions.NONE).labelName();
      throw DatasetErrors.invalidOption(
          "horizon", ReasonCode.FORECAST, head.table().text().name(), label);
    }
  }

  private static boolean isQuantity(TableColumn column) {
    return column.use() == ColumnUse.NUMBER && !CLASS_NAME.matcher(column.name()).matches();
  }

  /**
   * For a table that was read as rows, but has regular dates.
   *
   * @param number the label if it was read as a number; null for classes
   */
  public static Optional<DataWarning> hint(
      TableHead head, UploadOptions options, @Nullable String number) {
    return Optional.ofNullable(number)
        .or(() -> onlyNumber(head).map(TableColumn::name))
        .flatMap(label -> hintFor(head, options, label));
  }

  /**
   * For a table that was read as recordings, as "date, store, sales" is if it is sorted by store.
   * Proposes its last quantity, unless the times are as dense as those of sensors.
   */
  @Override
  public Optional<DataWarning> hintForRecordings(TableHead head, Upload upload) throws IOException {
    Optional<String> last =
        head.columns().stream()
            .filter(column -> isQuantity(column) && head.distinct(column) > FEW_NUMBERS)
            .reduce((earlier, later) -> later)
            .map(TableColumn::name);
    return TableForms.hint(head, upload, last.orElse(null))
        .or(() -> last.flatMap(label -> hint(head, upload.options(), label)))
        .filter(hint -> !DENSE_STEPS.contains(hint.values().get(2).toString()));
  }

  private static Optional<DataWarning> hintFor(
      TableHead head, UploadOptions options, String label) {
    TableColumn time = ForecastColumns.findTime(head).orElse(null);
    if (time == null || !ForecastColumns.hasDates(head, time)) {
      return TimeParts.among(head, ForecastColumns.wanted(head, options))
          .flatMap(parts -> hintAt(parts.times(head), String.join(" + ", parts.names()), label));
    }
    CellParser parser = TimeCells.parser(ForecastColumns.timeFormat(head, time, options));
    return hintAt(head.cells(time).mapToDouble(parser::parse), time.name(), label);
  }

  private static Optional<DataWarning> hintAt(DoubleStream cells, String time, String label) {
    double[] times = cells.filter(Double::isFinite).sorted().distinct().toArray();
    if (times.length < 2 * Horizons.MIN_VALUES) {
      return Optional.empty();
    }
    TimeStep step = new StepDetection(List.of(times)).ofDates();
    long steps = step.indexOf(times[times.length - 1]) - step.indexOf(times[0]) + 1;
    int horizon = Horizons.usual(step, steps);
    Map<String, String> proposed = Map.of("horizon", Integer.toString(horizon), "label", label);
    boolean regular = Shares.isNearlyAll(times.length, steps);
    return regular
        ? Optional.of(
            DataWarning.of(ImportNote.LOOKS_LIKE_FORECAST, proposed, time, horizon, step.word()))
        : Optional.empty();
  }
}
