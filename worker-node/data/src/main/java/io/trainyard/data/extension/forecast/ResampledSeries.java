package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The series that a reading makes of rows, for a dataset and for a prediction alike.
 *
 * @param series some may have no value
 * @param reading with the period that was left out of these
 * @param begun the time of the first period, if that was left out
 */
record ResampledSeries(List<Series> series, SeriesReading reading, @Nullable String begun) {

  static ResampledSeries of(
      SeriesGrid grid, SeriesReading reading, int horizon, KnownHistory known) {
    TimeStep step = grid.step();
    DoubleSummaryStatistics times = grid.rows().valueTimes().summaryStatistics();
    PartialPeriods partial = new PartialPeriods(step, reading);
    boolean begun =
        times.getCount() > 0 && !grid.rows().joined() && partial.lacksRows(times.getMin(), -1);
    long start = begun ? step.indexOf(times.getMin()) + 1 : grid.start();
    // For models of 0.3.0, a step without a newer row is 0 even where the history has a value.
    boolean overwrites = known.predatesReadings() && reading.missing() == Missing.ZERO;
    List<Series> all =
        grid.series(reading.gathered() ? reading.combine() : Combine.MEAN).stream()
            .map(series ->
                known.before(series.withZeros(time -> overwrites, series.end()).from(start)))
            .toList();
    boolean unfinished = times.getCount() > 0 && partial.isUnfinished(times.getMax());
    long end = unfinished ? step.indexOf(times.getMax()) : Long.MAX_VALUE;
    List<Series> whole =
        all.stream()
            .map(series -> series.end() > end ? series.withZeros(time -> false, end) : series)
            .toList();
    return new ResampledSeries(
        completed(
            whole,
            step,
            reading,
            ends(whole, step, reading, horizon, known),
            begun ? start : known.coveredFrom(start)),
        reading.withUnfinished(unfinished ? step.text(end) : null),
        begun ? step.text(start - 1) : null);
  }

  /**
   * Returns the step to which each series is extended. For models of 0.3.0, only sums are, not far.
   */
  private static ToLongFunction<Series> ends(
      List<Series> all, TimeStep step, SeriesReading reading, int horizon, KnownHistory known) {
    List<Series> valued = all.stream().filter(Series::hasValue).toList();
    if (valued.isEmpty()) {
      return Series::end;
    }
    EndedSeries ends = EndedSeries.of(valued, step, reading, horizon);
    return known.predatesReadings()
        ? series ->
            ends.zeros()
                    && ends.end() - series.end() + (known.has(series.id()) ? 0 : 1)
                        < series.length()
                ? ends.end()
                : series.end()
        : ends::endOf;
  }

  private static List<Series> completed(
      List<Series> all,
      TimeStep step,
      SeriesReading reading,
      ToLongFunction<Series> ends,
      long start) {
    Function<Series, LongPredicate> zeros =
        series ->
            ClosedTimes.of(series, step, reading.closed())
                .negate()
                .and(time -> reading.missing() == Missing.ZERO && time >= start);
    return all.stream()
        .map(series ->
            series.hasValue()
                ? series.withZeros(zeros.apply(series), ends.applyAsLong(series))
                : series)
        .toList();
  }

  /** Returns warnings about what was guessed or left out, with the options that change it. */
  List<DataWarning> warnings(SeriesGrid grid, String label) {
    List<DataWarning> all = new ArrayList<>();
    ReadingOptions asked = reading.asked();
    grid.rows().valueTimes().max().stream()
        .filter(latest -> new PartialPeriods(grid.step(), reading).mayBeUnfinished(series, latest))
        .mapToObj(latest -> grid.step().text(grid.step().indexOf(latest)))
        .forEach(last ->
            all.add(
                DataWarning.of(ImportNote.FORECAST_DROP, Map.of("keepPartial", "false"), last)));
    if (reading.unfinished() != null) {
      all.add(
          DataWarning.of(
              ImportNote.FORECAST_UNFINISHED, Map.of("keepPartial", "true"), reading.unfinished()));
    }
    if (begun != null) {
      all.add(DataWarning.of(ImportNote.FORECAST_BEGUN, Map.of("keepPartial", "true"), begun));
    }
    if (asked.combine() == null && reading.gathered() && !reading.combine().addsUp()) {
      all.add(DataWarning.of(ImportNote.FORECAST_LEVEL, Map.of("combine", "sum"), label));
    }
    long gaps =
        series.stream()
            .mapToLong(series -> series.gaps(ClosedTimes.of(series, grid.step(), reading.closed())))
            .sum();
    if (asked.missing() == null && reading.missing() == Missing.UNKNOWN && gaps > 0) {
      all.add(
          DataWarning.of(
              ImportNote.FORECAST_UNKNOWN,
              Map.of("missing", "zero"),
              gaps,
              series.stream().mapToLong(Series::length).sum()));
    } else if (asked.missing() == null
        && reading.missing() == Missing.ZERO
        && !reading.gathered()) {
      all.add(DataWarning.of(ImportNote.FORECAST_ZEROS, Map.of("missing", "unknown"), label));
    }
    return all;
  }
}
