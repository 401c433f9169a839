package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.extension.forecast.TimeParts;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.DateCells;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.TotalsRowDetection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tables with a column for each time, or for each series. */
final class WideForms {
  /** The columns that get the numbers, and the names of the series. */
  static final String VALUE = "value";

  private static final String SERIES = "series";

  /** A label with this name asks for a forecast of each column. */
  private static final String ALL = "all";

  /** Such columns measure different things, and one of them is usually wanted. */
  private static final Pattern MEASURE =
      Pattern.compile(
          "(?iu)(?<!\\p{L})(sales?|revenue|amount|total|quantity|qty|units|count|value|target|y|demand"
              + "|orders?|price|cost|discount|promo|promotion|visitors|customers|temp|temperature"
              + "|humidity|rain|load|open|close|volume|id|no|nr|umsatz|absatz|menge|preis|kunden"
              + "|temperatur|weekday|day|week|month|year)(?!\\p{L})");

  /** Eurostat writes a colon for no value, and letters after estimates and breaks. */
  private static final Pattern FLAGS = Pattern.compile("^:.*|(?<=\\d) [a-z]{1,3}$");

  private WideForms() {}

  /** The names are dates or periods, or months or quarters beside a column of years. */
  static Optional<TableReshape> timesAcross(FormSearch table) {
    // Dates and years in the first row look like data.
    boolean named = table.head().header();
    List<String> top = named ? table.names() : table.head().rows().get(0);
    String label = table.options().label();
    boolean open =
        table.named(label).isEmpty() && (table.model() != null || !table.hasDates() || !named);
    List<TableColumn> times = columns(table, column -> isTime(top.get(column.index())));
    List<TableColumn> parts =
        columns(table, column -> NamedPeriod.withoutYear(top.get(column.index())).isPresent());
    boolean years =
        table.free().stream().anyMatch(column -> table.most(column, 0.8, NamedPeriod::isYear));
    boolean whole = table.model() != null || NamedPeriod.fillYear(top.stream());
    List<TableColumn> across = years && whole && parts.size() > times.size() ? parts : times;
    boolean values =
        table.head().rows().stream()
            .skip(named ? 0 : 1)
            .limit(1)
            .anyMatch(row -> across.stream().allMatch(column -> isTime(row.get(column.index()))));
    if (!open
        || across.size() < (table.model() == null ? 3 : 1)
        || (values && (across.size() > 1 || across.get(0).use() == ColumnUse.DATE))) {
      return Optional.empty();
    }
    String first = top.get(across.get(0).index());
    String last = top.get(across.getLast().index());
    String time =
        across.equals(parts) ? "period" : NamedPeriod.isYear(first) ? "year" : TimeParts.NAME;
    String value = label == null || label.equals(ALL) ? VALUE : label;
    DataWarning note =
        DataWarning.of(ImportNote.FORECAST_TIMES_ACROSS, Map.of(), first, last, value);
    return Optional.of(stacked(table, top, across, List.of(time, value), note));
  }

  private static List<TableColumn> columns(FormSearch table, Predicate<TableColumn> test) {
    List<TableColumn> free = table.free();
    return table.head().columns().stream()
        .filter(test)
        .filter(column -> TableHead.isEmpty(column) || free.contains(column))
        .toList();
  }

  /** Other whole numbers name products more often than they count days. */
  private static boolean isTime(String name) {
    return NamedPeriod.of(name).isPresent()
        || (!name.matches("[\\d.,]{1,6}|\\d{9,}|\\d+[.,]\\d+")
            && Stream.of(true, false)
                .anyMatch(monthFirst -> !Double.isNaN(DateCells.parseDate(name, monthFirst))))
        || (name.length() > 5 && NamedPeriod.bareWeek(name).isPresent());
  }

  static Optional<TableReshape> seriesAcross(FormSearch table) {
    String label = table.options().label();
    List<TableColumn> time = table.time();
    List<String> top = table.names();
    List<TableColumn> others =
        table.free().stream()
            .filter(column -> !time.contains(column) && !top.get(column.index()).isEmpty())
            .filter(column -> !TotalsRowDetection.isTotal(column.name()))
            .toList();
    List<TableColumn> numbers =
        others.stream().filter(column -> column.use() == ColumnUse.NUMBER).toList();
    boolean asked = (ALL.equals(label) || VALUE.equals(label)) && table.named(label).isEmpty();
    boolean wide =
        table.model() != null
            ? asked
                && table.model().source().idColumns().contains(SERIES)
                && table.named(SERIES).isEmpty()
            : asked || (label == null && numbers.equals(others) && areAlike(table, numbers));
    if (!wide || time.isEmpty() || numbers.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = numbers.stream().map(TableColumn::name).toList();
    DataWarning note =
        DataWarning.of(
            ImportNote.FORECAST_SERIES_ACROSS,
            Map.of("label", names.get(0)),
            Words.some(names, 10));
    return Optional.of(stacked(table, top, numbers, List.of(SERIES, VALUE), note));
  }

  /** For a table of which the user has chosen one column. */
  static Optional<DataWarning> offerAll(FormSearch table) {
    UploadOptions withoutLabel = table.options().with(Map.of("label", ""));
    return seriesAcross(new FormSearch(table.head(), withoutLabel, null))
        .map(found -> DataWarning.of(ImportNote.FORECAST_ONE_OF_SERIES, Map.of("label", ALL)));
  }

  /** Each time has one row, and the names say the same about what is measured, or nothing. */
  private static boolean areAlike(FormSearch table, List<TableColumn> numbers) {
    TableHead head = table.head();
    List<TableColumn> time = table.time();
    ReadingOptions asked = table.options().series().reading();
    long times =
        head.rows().stream()
            .map(row -> time.stream().map(column -> row.get(column.index())).toList())
            .distinct()
            .count();
    Stream<List<String>> measures =
        numbers.stream()
            .map(column ->
                MEASURE
                    .matcher(column.name().toLowerCase(Locale.ROOT))
                    .results()
                    .map(MatchResult::group)
                    .toList());
    return numbers.stream().filter(column -> column.profile().varies()).count() > 1
        && (asked == null || asked.combine() != ReadingOptions.Combine.COUNT)
        && times >= 0.95 * head.rows().size()
        && measures.distinct().count() == 1;
  }

  /** A row for each cell of some columns, with its column's name; the others but totals repeat. */
  private static TableReshape stacked(
      FormSearch table,
      List<String> top,
      List<TableColumn> across,
      List<String> added,
      DataWarning note) {
    int[] kept =
        table.head().columns().stream()
            .filter(column ->
                !across.contains(column) && !TotalsRowDetection.isTotal(top.get(column.index())))
            .mapToInt(TableColumn::index)
            .toArray();
    BiFunction<List<String>, List<String>, List<String>> row =
        (cells, more) ->
            Stream.concat(IntStream.of(kept).mapToObj(cells::get), more.stream()).toList();
    List<String> names = new ArrayList<>(row.apply(top, added));
    if (!added.contains(SERIES) && names.get(0).isEmpty()) {
      names.set(0, SERIES);
    }
    return new TableReshape(
        names,
        cells ->
            across.stream()
                .map(column ->
                    List.of(
                        top.get(column.index()),
                        FLAGS.matcher(cells.get(column.index())).replaceFirst("")))
                .filter(pair -> !pair.get(1).isEmpty() && !cells.equals(top))
                .map(pair -> row.apply(cells, pair))
                .toList(),
        Map.of("label", added.get(1), "header", ""),
        note);
  }
}
