package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.ForecastColumns;
import io.trainyard.data.extension.forecast.TimeParts;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.DateCells;
import io.trainyard.data.table.column.TableColumn;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Times that are no dates in one column: named periods, and parts of a time side by side. */
final class TimeForms {
  /** Only this fraction must be periods, since agencies put some lines above the values. */
  private static final double MAJORITY = 0.8;

  private static final Pattern WEEK_NAME = Pattern.compile("(?i).*(week|woche|\\bkw|\\bwk).*");
  private static final Pattern HOUR_NAME =
      Pattern.compile("(?i)(hour|hr|stunde|uhrzeit)([ _]?(of[ _]day|ending|beginning))?|he");

  /** An hour or a time of day, perhaps with the end of its span. */
  private static final Pattern CLOCK =
      Pattern.compile("(\\d\\d?)(:\\d\\d)?( ?[-–] ?[\\d:]+)?( Uhr)?");

  private static final Pattern AFTER_MIDNIGHT = Pattern.compile("[1-9]0?:\\d\\d|:0?[1-9]");

  private TimeForms() {}

  /** Of years, quarters and months below each other, only the shortest are kept. */
  static Optional<TableReshape> periods(FormSearch table) {
    String asked = table.options().series().timeColumn();
    if (table.countsSteps()) {
      return Optional.empty();
    }
    return (asked != null || table.hasDates() ? table.time() : table.free())
        .stream()
            .filter(table.free()::contains)
            .flatMap(column -> periods(table, column).stream())
            .findFirst();
  }

  private static Optional<TableReshape> periods(FormSearch table, TableColumn column) {
    Function<String, Optional<NamedPeriod>> parser =
        hasBareWeeks(table, column) ? NamedPeriod::bareWeek : NamedPeriod::of;
    if (!table.most(column, MAJORITY, cell -> parser.apply(cell).isPresent())) {
      return Optional.empty();
    }
    TreeMap<NamedPeriod.Length, String> examples = new TreeMap<>();
    table
        .head()
        .cells(column)
        .forEach(cell ->
            parser.apply(cell).ifPresent(period -> examples.putIfAbsent(period.length(), cell)));
    NamedPeriod.Length length = examples.firstKey();
    String example = examples.firstEntry().getValue();
    String start = parser.apply(example).orElseThrow().start().toString();
    boolean known =
        ForecastColumns.hasDates(table.head(), column) && length != NamedPeriod.Length.WEEK;
    if (length == NamedPeriod.Length.YEAR || (known && examples.size() == 1)) {
      return Optional.empty();
    }
    List<String> names = table.names();
    names.set(column.index(), column.name());
    ImportNote note =
        examples.size() > 1 ? ImportNote.FORECAST_SHORTEST_PERIODS : ImportNote.FORECAST_PERIODS;
    return Optional.of(
        new TableReshape(
            names,
            cells -> {
              Optional<NamedPeriod> period = parser.apply(cells.get(column.index()));
              return examples.size() > 1
                      && period.filter(parsed -> parsed.length() == length).isEmpty()
                  ? List.of()
                  : List.of(
                      with(
                          cells,
                          column,
                          period.map(parsed -> parsed.start().toString()).orElse("")));
            },
            Map.of("timeColumn", column.name()),
            DataWarning.of(note, Map.of(), column.name(), example, start)));
  }

  /** Up to 12, the numbers are months, unless the name or the model says otherwise. */
  private static boolean hasBareWeeks(FormSearch table, TableColumn column) {
    return table.most(column, 0.99, cell -> NamedPeriod.bareWeek(cell).isPresent())
        && !(table.head().distinct(column) > 1 && table.most(column, 1, TimeForms::isSeason))
        && (table.model() != null
            ? table.model().step().unit() == TimeStep.Unit.DAY
            : WEEK_NAME.matcher(column.name()).matches()
                || !table.most(
                    column,
                    MAJORITY,
                    cell -> cell.matches("(\\d{4}\\D?)?(0?\\d|1[0-2])(\\D\\d{4})?")));
  }

  /** Recognises a season such as 2024-25. */
  private static boolean isSeason(String cell) {
    return cell.matches("\\d{4}\\D\\d\\d")
        && (Integer.parseInt(cell.substring(0, 4)) + 1) % 100
            == Integer.parseInt(cell.substring(5));
  }

  /** Joins years with their parts, by any name. A year may stand only in its first month's row. */
  static Optional<TableReshape> yearAndPart(FormSearch table) {
    List<TableColumn> free = table.hasDates() || table.countsSteps() ? List.of() : table.free();
    TableColumn year =
        first(
            free,
            column -> table.most(column, 1, cell -> cell.isEmpty() || NamedPeriod.isYear(cell)));
    TableColumn part =
        first(
            free,
            column -> table.most(column, 0.9, cell -> NamedPeriod.withoutYear(cell).isPresent()));
    if (year == null
        || part == null
        || (table.model() == null && !NamedPeriod.fillYear(table.head().cells(part).distinct()))) {
      return Optional.empty();
    }
    String[] latest = {""};
    Function<List<String>, String> time =
        cells -> {
          latest[0] = cells.get(year.index()).isEmpty() ? latest[0] : cells.get(year.index());
          return NamedPeriod.of(cells.get(part.index()) + " " + latest[0])
              .map(period -> period.start().toString())
              .orElse("");
        };
    return Optional.of(joined(table, List.of(year, part), TimeParts.NAME, time));
  }

  /** The times of receipts stay apart from their dates, unless the user asks for hours. */
  static Optional<TableReshape> dateAndHour(FormSearch table) {
    List<TableColumn> date = table.hasDates() ? table.time() : List.of();
    TableColumn hour =
        first(table.free(), column -> !date.contains(column) && isClock(table, column));
    if (hour == null
        || date.isEmpty()
        || table.head().cells(date.get(0)).anyMatch(AFTER_MIDNIGHT.asPredicate())) {
      return Optional.empty();
    }
    Function<List<String>, String> day = cells -> day(date, cells);
    ReadingOptions asked = table.options().series().reading();
    boolean hours =
        table.model() != null
            ? table.model().step().unit() == TimeStep.Unit.SECOND
            : (asked != null && asked.every() == ReadingOptions.Every.HOUR)
                || isRegular(table.head(), day, hour);
    String name = date.size() > 1 ? TimeParts.NAME : date.get(0).name();
    List<TableColumn> parts = Stream.concat(date.stream(), Stream.of(hour)).toList();
    return hours
        ? Optional.of(
            joined(
                table,
                parts,
                name,
                cells -> day.apply(cells) + " " + clock(cells.get(hour.index()))))
        : Optional.empty();
  }

  private static boolean isClock(FormSearch table, TableColumn column) {
    boolean named = HOUR_NAME.matcher(column.name()).matches();
    return table.most(
        column,
        0.9,
        cell ->
            (named || cell.contains(":"))
                && DateCells.parseTime(clock(cell)) <= TimeStep.DAY_SECONDS);
  }

  /** Keeps the spelling of a date, whose order of day and month only all of them show. */
  private static String day(List<TableColumn> date, List<String> cells) {
    if (date.size() == 1) {
      return cells.get(date.get(0).index()).replaceFirst("[ T]0?0:00(:00)?$", "");
    }
    double time = new TimeParts(date).of(cells::get);
    return Double.isNaN(time)
        ? ""
        : LocalDate.ofEpochDay((long) time / TimeStep.DAY_SECONDS).toString();
  }

  private static String clock(String cell) {
    Matcher found = CLOCK.matcher(cell);
    return found.matches()
        ? found.group(1) + Objects.requireNonNullElse(found.group(2), ":00")
        : cell;
  }

  /** Returns whether most days have each of the times, and about equally often. */
  private static boolean isRegular(
      TableHead head, Function<List<String>, String> day, TableColumn hour) {
    Map<String, Long> rows =
        head.rows().stream()
            .collect(
                Collectors.groupingBy(
                    cells -> day.apply(cells) + " " + cells.get(hour.index()),
                    Collectors.counting()));
    long[] counts = rows.values().stream().mapToLong(Long::longValue).sorted().toArray();
    long usual = LongStream.of(counts).filter(count -> count == counts[counts.length / 2]).count();
    long days = head.rows().stream().map(day).distinct().count();
    return head.distinct(hour) > 1
        && usual >= MAJORITY * (days - 1) * head.distinct(hour)
        && usual >= MAJORITY * counts.length;
  }

  /** The time takes the place of its first part. */
  private static TableReshape joined(
      FormSearch table, List<TableColumn> parts, String name, Function<List<String>, String> time) {
    BiFunction<List<String>, String, List<String>> row =
        (cells, first) ->
            table.head().columns().stream()
                .filter(column -> parts.indexOf(column) < 1)
                .map(column -> parts.contains(column) ? first : cells.get(column.index()))
                .toList();
    String last = parts.getLast().name();
    String all = String.join(", ", parts.stream().map(TableColumn::name).toList());
    return new TableReshape(
        row.apply(table.names(), name),
        cells -> List.of(row.apply(cells, time.apply(cells))),
        Map.of("timeColumn", name),
        DataWarning.of(ImportNote.FORECAST_TIME_JOINED, Map.of("idColumn", last), all, last));
  }

  private static List<String> with(List<String> cells, TableColumn column, String cell) {
    List<String> changed = new ArrayList<>(cells);
    changed.set(column.index(), cell);
    return changed;
  }

  private static @Nullable TableColumn first(
      List<TableColumn> columns, Predicate<TableColumn> test) {
    return columns.stream().filter(test).findFirst().orElse(null);
  }
}
