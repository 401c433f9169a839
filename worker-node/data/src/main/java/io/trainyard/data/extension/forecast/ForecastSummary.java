package io.trainyard.data.extension.forecast;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the parsed dataset of a forecast, with the notes on how its table was read. */
record ForecastSummary(ForecastColumns columns, ForecastPreparation forecast, List<Series> series) {
  private static final int NAMED = 10;

  ParsedDataset dataset(
      ForecastExamples examples, List<String> aboutValues, List<DataWarning> guesses) {
    ForecastData data = new ForecastData(forecast);
    SplitAssignment splits = examples.splits();
    long tested = splits.size(Split.TEST);
    return new ParsedDataset(
        DatasetKind.FORECAST.key(),
        examples,
        Optional.empty(),
        Optional.empty(),
        ClassCounts.of(
            List.of(forecast.source().label()),
            new long[] {examples.items() - tested},
            new long[] {tested}),
        List.of(),
        data.columns(),
        data.ownSamples(),
        0,
        List.of(),
        notes(aboutValues),
        forecast,
        columns.head().columns().stream().map(this::preview).toList(),
        new Arrangement(splits, Optional.empty(), List.of(), List.of(), guesses),
        () -> {});
  }

  private List<String> notes(List<String> aboutValues) {
    ForecastSource source = forecast.source();
    List<String> notes = new ArrayList<>(List.of(what()));
    if (series.size() > 1) {
      notes.add(
          ImportNote.FORECAST_SERIES.sentence(series.size(), Words.all(source.idColumns(), "and")));
    }
    notes.addAll(columns.head().table().text().warnings());
    notes.addAll(aboutValues);
    columnNote(ImportNote.FORECAST_KNOWN_INPUTS, true).ifPresent(notes::add);
    columnNote(ImportNote.FORECAST_PAST_INPUTS, false).ifPresent(notes::add);
    long tested = series.stream().mapToLong(Series::end).max().orElseThrow() - forecast.cutoff();
    if (tested < forecast.horizon()) {
      notes.add(ImportNote.FORECAST_PARTLY_TESTED.sentence(tested, forecast.horizon()));
    }
    return notes;
  }

  private String what() {
    TimeStep step = forecast.step();
    long end = series.stream().mapToLong(Series::end).max().orElseThrow();
    return ImportNote.FORECAST_READ.sentence(
        forecast.source().label(),
        forecast.horizon(),
        step.text(end),
        step.text(end + forecast.horizon() - 1));
  }

  /** What was done about rows that are missing, repeated or unreadable. */
  static List<String> aboutRows(ForecastSource source, SeriesGrid grid) {
    List<String> notes = new ArrayList<>();
    Observations rows = grid.rows();
    SeriesReading reading = source.reading();
    long repeated = grid.steps(values -> values > 1);
    long missing = grid.steps(values -> values == 0);
    if (source.sums() && (reading == null || reading.asked().equals(ReadingOptions.NONE))) {
      notes.add(ImportNote.FORECAST_SUMS.sentence(source.label()));
    } else if (repeated > 0 && (reading == null || !reading.gathered())) {
      notes.add(ImportNote.FORECAST_MEANS.sentence(repeated));
    }
    if (reading == null && !source.sums() && missing > 0) {
      notes.add(ImportNote.FORECAST_GAPS.sentence(missing, grid.steps(values -> true)));
    }
    if (rows.skipped() > 0) {
      notes.add(
          ImportNote.FORECAST_ROWS_SKIPPED.sentence(
              rows.skipped(),
              source.timeParts().isEmpty()
                  ? source.timeColumn()
                  : String.join(", ", source.timeParts())));
    }
    return notes;
  }

  /** Names the series that get no forecast, or a rough one. */
  static List<String> aboutSeries(List<Series> all, List<Series> current) {
    Set<List<String>> goOn = current.stream().map(Series::id).collect(Collectors.toSet());
    return Stream.of(
            seriesNote(ImportNote.FORECAST_WITHOUT_VALUES, all, series -> !series.hasValue()),
            seriesNote(
                ImportNote.FORECAST_ENDED,
                all,
                series -> series.hasValue() && !goOn.contains(series.id())),
            seriesNote(
                ImportNote.FORECAST_FEW_VALUES,
                current,
                series -> series.known().count() < Horizons.MIN_VALUES))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> seriesNote(
      ImportNote note, List<Series> all, Predicate<Series> named) {
    List<String> names =
        all.stream()
            .filter(named)
            .map(series -> series.id().isEmpty() ? "-" : String.join(" ", series.id()))
            .toList();
    return NamingNotes.of(note, names, NAMED);
  }

  private Optional<String> columnNote(ImportNote note, boolean known) {
    return Optional.of(forecast.source().inputColumns(known))
        .filter(names -> !names.isEmpty())
        .map(names -> note.sentence(Words.some(names, NAMED), forecast.source().label()));
  }

  private ColumnPreview preview(TableColumn column) {
    if (column.equals(columns.label())) {
      return ColumnPreviews.of(column.asNumberLabel());
    }
    boolean used =
        columns.time().contains(column)
            || columns.ids().contains(column)
            || forecast.source().inputs().stream()
                .anyMatch(in -> in.column().equals(column.name()));
    return ColumnPreviews.of(
        used ? column : column.leftOut(ImportNote.FORECAST_COLUMN_UNUSED.sentence()));
  }
}
