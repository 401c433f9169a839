package io.trainyard.data.extension.forecast;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.TimeStep;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The rows of a table as both training and prediction use them: without stray times, and with the
 * latest last among rows of the same time.
 *
 * @param order the order of the file's rows
 * @param warnings about the rows that were left out
 */
record CleanRows(Observations rows, RowOrder order, List<DataWarning> warnings) {
  private static final int NAMED = 5;

  /** Changes the rows in place, since they can be millions. Needs at least one. */
  static CleanRows of(
      Observations rows, NumericColumnFormat times, ReadingOptions asked, KnownHistory known) {
    List<DataWarning> warnings =
        Boolean.TRUE.equals(asked.keepFarTimes())
            ? List.of()
            : dropStrays(rows, !times.isNumber(), known);
    RowOrder order = RowOrder.of(rows, known.newestFirst());
    if (order.newestFirst()) {
      rows.reverse();
    }
    return new CleanRows(rows, order, warnings);
  }

  private static List<DataWarning> dropStrays(
      Observations rows, boolean dates, KnownHistory known) {
    IntPredicate stray = StrayTimes.of(rows, dates, known);
    TimeStep unit = TimeStep.of(dates ? TimeStep.Unit.SECOND : TimeStep.Unit.NUMBER, 1, 0, 1);
    List<String> named =
        IntStream.range(0, rows.rows())
            .filter(stray)
            .mapToLong(row -> unit.indexOf(rows.time(row)))
            .sorted()
            .distinct()
            .mapToObj(time -> unit.text(time).replace(" 00:00:00", ""))
            .toList();
    if (named.isEmpty()) {
      return List.of();
    }
    rows.keep(stray.negate());
    return List.of(
        DataWarning.of(
            ImportNote.FORECAST_FAR_TIMES,
            Map.of("keepFarTimes", "true"),
            Words.some(named, NAMED)));
  }
}
