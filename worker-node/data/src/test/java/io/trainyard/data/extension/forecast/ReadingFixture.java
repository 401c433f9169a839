package io.trainyard.data.extension.forecast;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes tables as businesses export them. */
abstract class ReadingFixture extends ForecastFixture {
  final Random random = new Random(1);

  static String rows(String header, int count, IntPredicate has, IntFunction<Object> line) {
    return IntStream.range(0, count)
        .filter(has)
        .mapToObj(i -> line.apply(i) + "\n")
        .collect(Collectors.joining("", header + "\n", ""));
  }

  /** Twenty a day from 8 to 18 h, but not on Sundays. */
  String receipts(String columns, int from, int to, IntFunction<Object> cells) {
    return rows(
        "time," + columns,
        to,
        i -> i >= from && i / 20 % 7 != 6,
        i -> {
          LocalDateTime time = MONDAY.plusDays(i / 20).atTime(8, 0);
          return time.plusMinutes(i % 20 * 30 + random.nextInt(30)) + "," + cells.apply(i);
        });
  }

  String receipts(String column, int days) {
    return receipts(column, 0, 20 * days, i -> 2 + i % 2 * 4);
  }

  String daily(String column, int days, IntPredicate has, IntFunction<Object> value) {
    return rows("date," + column, days, has, i -> MONDAY.plusDays(i) + "," + value.apply(i));
  }

  String months(String column, IntToDoubleFunction factor) {
    return lines(
        "month," + column,
        60,
        i ->
            YearMonth.of(2020, 1).plusMonths(i)
                + ","
                + Math.round((1000 + random.nextInt(60)) * factor.applyAsDouble(i)));
  }

  static SeriesReading reading(ForecastPreparation model) {
    return Objects.requireNonNull(model.source().reading());
  }

  static SeriesPreview preview(ForecastPreparation model) {
    return Objects.requireNonNull(SeriesPreviews.of(model));
  }

  NewerHistory newer(ForecastPreparation model, String table) throws IOException {
    byte[] stored = Json.bytes(model);
    return NewerHistory.read(
        Json.read(stored, ForecastPreparation.class), file(table), folder, DateOrder.AS_TRAINED);
  }
}
