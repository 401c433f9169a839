package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.data.extension.forecast.reshape.TableForms;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ListingColumns;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.column.ZeroWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The series from which a model forecasts, and what a person should know about them.
 *
 * @param series each has a value
 */
public record NewerHistory(List<Series> series, List<String> notes) {
  private static final int NAMED = 5;

  /**
   * Reads the series of a table. Each goes on from the model's own history if that reaches its
   * first row, so new rows are enough. An empty file stands for the model's history.
   */
  public static NewerHistory read(
      ForecastPreparation model, DatasetFile file, Path scratch, DateOrder dates)
      throws IOException {
    List<Series> own = model.history().stream().map(Series::of).toList();
    if (Files.size(file.path()) == 0) {
      return checked(model, own, List.of());
    }
    try (ProfiledTable table = TableForms.open(model, file, scratch)) {
      Observations rows =
          Observations.read(
              table, layout(model.source(), table, dates), own.stream().map(Series::id).toList());
      if (rows.rows() == 0) {
        String example = model.step().text(own.get(0).end());
        throw DatasetErrors.invalidItem(ReasonCode.FORECAST_NO_TIMES, file.name(), example);
      }
      KnownHistory known = new KnownHistory(own, model.step(), model.source().reading());
      return of(model, rows, known, aboutDashes(model.source(), table));
    }
  }

  /** The model does not know how its history was written, so the new rows decide. */
  private static List<String> aboutDashes(ForecastSource source, ProfiledTable table) {
    ListingColumns columns = new ListingColumns(table.layout(), table.profiles());
    List<TableColumn> used =
        Stream.concat(
                Stream.of(source.label()),
                source.inputs().stream().map(ForecastSource.Input::column))
            .distinct()
            .flatMap(name -> find(table, name).stream())
            .map(columns::column)
            .toList();
    return ZeroWarnings.ofNewRows(used);
  }

  private static NewerHistory of(
      ForecastPreparation model, Observations rows, KnownHistory known, List<String> aboutCells) {
    ForecastSource source = model.source();
    SeriesReading reading = readingOf(source);
    CleanRows clean = CleanRows.of(rows, source.timeFormat(), reading.asked(), known);
    Optional<Observations> joined = LastPeriod.joined(clean.rows(), model.step(), reading);
    SeriesGrid grid = new SeriesGrid(joined.orElse(clean.rows()), model.step());
    ResampledSeries made = ResampledSeries.of(grid, reading, model.horizon(), known);
    List<String> notes = new ArrayList<>(ForecastSummary.aboutRows(source, grid));
    notes.addAll(aboutCells);
    clean.warnings().forEach(warning -> notes.add(warning.sentence()));
    if (joined.isPresent()) {
      notes.add(ImportNote.FORECAST_PERIOD_JOINED.sentence(model.step().text(grid.start())));
    }
    notes.addAll(aboutPeriods(made, grid, known, source.label()));
    return checked(model, made.series(), notes);
  }

  /** Models of 0.3.0 know neither closed times nor unfinished periods. */
  private static SeriesReading readingOf(ForecastSource source) {
    Combine combine = source.sums() ? Combine.SUM : Combine.MEAN;
    Missing missing = source.sums() ? Missing.ZERO : Missing.UNKNOWN;
    ReadingOptions asked = new ReadingOptions(null, combine, missing, null, true, null);
    return Objects.requireNonNullElse(
        source.reading(),
        new SeriesReading(asked, combine, missing, source.sums(), null, null, null, null, null));
  }

  /** If the rows continue the history, a partial period needs more rows, not an option. */
  private static List<String> aboutPeriods(
      ResampledSeries made, SeriesGrid grid, KnownHistory known, String label) {
    boolean continues =
        grid.end() > grid.start() && grid.rows().ids().stream().anyMatch(known::has);
    List<String> notes = new ArrayList<>();
    if (continues
        && (made.begun() == null
            ? known.lacksRowsBefore(grid.start())
            : grid.start() >= known.end())) {
      notes.add(ImportNote.FORECAST_ROWS_NEEDED.sentence(grid.step().text(known.end())));
    }
    for (DataWarning warning : made.warnings(grid, label)) {
      ImportNote note = ImportNote.valueOf(warning.code());
      if (note == ImportNote.FORECAST_UNFINISHED
          || note == ImportNote.FORECAST_DROP
          || note == ImportNote.FORECAST_UNKNOWN
          || (note == ImportNote.FORECAST_BEGUN && !continues)) {
        notes.add(warning.sentence());
      }
    }
    return notes;
  }

  private static Observations.Layout layout(
      ForecastSource source, ProfiledTable table, DateOrder dates) {
    ListingColumns columns = new ListingColumns(table.layout(), table.profiles());
    Function<String, TableColumn> needed =
        name -> find(table, name).map(columns::column).orElseThrow(() -> missing(table, name));
    boolean joined = source.timeParts().isEmpty() || find(table, source.timeColumn()).isPresent();
    List<TableColumn> time =
        (joined ? List.of(source.timeColumn()) : source.timeParts()).stream().map(needed).toList();
    Observations.Cell none = new Observations.Cell(-1, text -> Double.NaN);
    return new Observations.Layout(
        ForecastColumns.times(
            time,
            ColumnDetection.syntaxIn(
                table.profiles(), time.get(0).index(), dates.applyTo(source.timeFormat()))),
        source.idColumns().stream().map(needed).map(TableColumn::index).toList(),
        label(source, table, needed),
        source.inputs().stream()
            .map(input ->
                find(table, input.column())
                    .map(index ->
                        InputColumns.cell(
                            columns.column(index), input.word(), unit(source, input.column())))
                    .orElse(none))
            .toList());
  }

  /** A table that only plans the inputs needs no label. */
  private static Observations.Cell label(
      ForecastSource source, ProfiledTable table, Function<String, TableColumn> needed) {
    if (source.reading() != null && source.reading().combine() == Combine.COUNT) {
      return Observations.Cell.ONE;
    }
    if (find(table, source.label()).isEmpty() && !source.inputColumns(true).isEmpty()) {
      return new Observations.Cell(-1, text -> Double.NaN);
    }
    TableColumn label = needed.apply(source.label());
    return label.use() == ColumnUse.NUMBER
        ? ForecastReader.labelCell(label, unit(source, source.label()))
        : InputColumns.cell(label, null, unit(source, source.label()));
  }

  private static Unit unit(ForecastSource source, String column) {
    return Unit.of(column, source.units().getOrDefault(column, ""));
  }

  private static Optional<Integer> find(ProfiledTable table, String name) {
    List<String> names = table.layout().names();
    return IntStream.range(0, names.size())
        .filter(i -> names.get(i).equalsIgnoreCase(name))
        .boxed()
        .findFirst();
  }

  private static TrainyardException missing(ProfiledTable table, String name) {
    return DatasetErrors.invalidItem(ReasonCode.FORECAST_COLUMN_MISSING, table.text().name(), name);
  }

  private static NewerHistory checked(
      ForecastPreparation model, List<Series> all, List<String> aboutRows) {
    List<String> notes = new ArrayList<>(aboutRows);
    List<Series> usable = all.stream().filter(Series::hasValue).toList();
    if (usable.isEmpty()) {
      throw DatasetErrors.invalidItem(ReasonCode.FORECAST_NO_VALUES, model.source().label());
    }
    List<Series> current = EndedSeries.current(usable, model);
    notes.addAll(ForecastSummary.aboutSeries(all, current));
    NamingNotes.of(ImportNote.FORECAST_INPUTS_MISSING, unplanned(model, current), NAMED)
        .ifPresent(notes::add);
    return new NewerHistory(current, notes);
  }

  /** The columns that should be known in advance, but end before the horizon does. */
  private static List<String> unplanned(ForecastPreparation model, List<Series> all) {
    List<ForecastSource.Input> inputs = model.source().inputs();
    return IntStream.range(0, inputs.size())
        .filter(i -> inputs.get(i).known())
        .filter(i ->
            all.stream()
                .anyMatch(
                    series -> Float.isNaN(series.inputAt(i, series.end() + model.horizon() - 1))))
        .mapToObj(i -> inputs.get(i).column())
        .distinct()
        .toList();
  }
}
