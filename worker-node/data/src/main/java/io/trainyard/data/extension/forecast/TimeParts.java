package io.trainyard.data.extension.forecast;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.MonthNames;
import io.trainyard.data.table.column.TableColumn;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** A date in several columns: a year with a quarter, an ISO week, or a month and perhaps a day. */
public record TimeParts(List<TableColumn> columns) {
  /** The name of the joined column. */
  public static final String NAME = "date";

  private static final Pattern QUARTER = Pattern.compile("(?i)quarter|quartal|qtr");
  private static final Pattern WEEK = Pattern.compile("(?i)week|woche|kw|kalenderwoche");
  private static final List<List<String>> FORMS =
      List.of(
          List.of("year|jahr|yr", "month|monat", "day|tag"),
          List.of("year|jahr|yr", "month|monat"),
          List.of("year|jahr|yr", QUARTER.pattern()),
          List.of("year|jahr|yr", WEEK.pattern()));
  private static final Pattern NUMBER = Pattern.compile("(?i)[qw]?(\\d{1,4})(\\.0*)?");

  /** Returns empty unless the names fit, and most of the first rows give a date. */
  public static Optional<TimeParts> among(TableHead head, List<TableColumn> free) {
    for (List<String> form : FORMS) {
      TimeParts parts = new TimeParts(form.stream().flatMap(name -> named(free, name)).toList());
      if (parts.columns.size() == form.size()
          && Shares.isNearlyAll(
              parts.times(head).filter(Double::isFinite).count(), head.rows().size())) {
        return Optional.of(parts);
      }
    }
    return Optional.empty();
  }

  private static Stream<TableColumn> named(List<TableColumn> free, String name) {
    return free.stream().filter(column -> column.name().matches("(?i)" + name)).limit(1);
  }

  DoubleStream times(TableHead head) {
    return head.rows().stream().mapToDouble(row -> of(row::get));
  }

  List<String> names() {
    return columns.stream().map(TableColumn::name).toList();
  }

  /** Seconds since 1970; NaN if the cells of the row are no date. */
  public double of(IntFunction<CharSequence> row) {
    int[] parts = {0, 1, 1};
    for (int i = 0; i < columns.size(); i++) {
      String cell = row.apply(columns.get(i).index()).toString().strip();
      Matcher number = NUMBER.matcher(cell);
      int part =
          number.matches()
              ? Integer.parseInt(number.group(1))
              : MonthNames.find(cell.replace(".", ""));
      parts[i] = QUARTER.matcher(columns.get(i).name()).matches() ? 3 * part - 2 : part;
    }
    boolean weeks = WEEK.matcher(columns.get(1).name()).matches();
    if (parts[0] < 1000 || parts[1] < 1 || parts[1] > (weeks ? 53 : 12)) {
      return Double.NaN;
    }
    if (weeks) {
      return seconds(LocalDate.of(parts[0], 1, 4).with(DayOfWeek.MONDAY).plusWeeks(parts[1] - 1L));
    }
    YearMonth month = YearMonth.of(parts[0], parts[1]);
    return month.isValidDay(parts[2]) ? seconds(month.atDay(parts[2])) : Double.NaN;
  }

  private static double seconds(LocalDate day) {
    return (double) day.toEpochDay() * TimeStep.DAY_SECONDS;
  }
}
