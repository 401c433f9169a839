package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.MonthNames;
import io.trainyard.data.table.cell.NumberCells;
import io.trainyard.data.table.cell.YesNoCells;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a category whose values pandas or a spreadsheet may have taken for numbers, dates, times or
 * truth values, and saved in its own way. A cell gets the only value with the same meaning.
 * Thread-safe.
 */
final class RewrittenWords implements CellParser {
  private static final Set<String> TRUTHS =
      Set.of("true", "false", "wahr", "falsch", "vrai", "faux", "verdadero", "vero", "falso");

  /** Spreadsheets take a range such as 1-2 for a day, and write it as 02-Jan or 01. Feb. */
  private static final Pattern DAY_OF_MONTH = Pattern.compile("(\\d\\d?)[-. ]+(\\p{L}{3})");

  private final List<String> values;
  private final CategoryCells written;

  /** This is built at the first unknown cell, because most requests have none. */
  private volatile @Nullable Map<String, Double> byMeaning;

  RewrittenWords(List<String> values) {
    this.values = values;
    this.written = new CategoryCells(values);
  }

  @Override
  public double parse(CharSequence text) {
    double value = written.parse(text);
    // Programs drop such a zero, and add none: 3.10 is another version than 3.1.
    return value == CategoryCells.OTHER && !text.toString().matches("\\d+\\.\\d+0")
        ? meaning(text.toString())
            .map(meaning -> meanings().get(meaning))
            .or(() -> range(text))
            .orElse(value)
        : value;
  }

  private Map<String, Double> meanings() {
    if (byMeaning == null) {
      Map<String, Double> all = new HashMap<>();
      IntStream.range(0, values.size())
          .forEach(at ->
              meaning(values.get(at))
                  .ifPresent(meaning ->
                      all.merge(meaning, (double) at, (first, second) -> CategoryCells.OTHER)));
      byMeaning = all;
    }
    return byMeaning;
  }

  private static Optional<String> meaning(String text) {
    if (TRUTHS.contains(text.toLowerCase(Locale.ROOT))) {
      return Optional.of("truth " + YesNoCells.parse(text));
    }
    double number = CellParser.of(NumericColumnFormat.DECIMAL_POINT).parse(text);
    if (!Double.isNaN(number)) {
      // Longer ids would be equal as doubles.
      return Optional.of(number + NumberCells.unit(text)).filter(any -> Math.abs(number) < 1e15);
    }
    return Stream.of(NumericColumnFormat.TIME, NumericColumnFormat.DATE_DAY_FIRST)
        .filter(format -> !Double.isNaN(CellParser.of(format).parse(text)))
        .findFirst()
        .map(format -> format + " " + CellParser.of(format).parse(text));
  }

  private Optional<Double> range(CharSequence text) {
    Matcher day = DAY_OF_MONTH.matcher(text);
    if (!day.matches()) {
      return Optional.empty();
    }
    int first = Integer.parseInt(day.group(1));
    int second = MonthNames.find(day.group(2));
    List<Double> fitting =
        Stream.of("%d-%d", "%2$d-%1$d", "%d/%d", "%2$d/%1$d")
            .map(form -> written.parse(String.format(Locale.ROOT, form, first, second)))
            .filter(value -> value >= 0)
            .distinct()
            .toList();
    return second > 0 && fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
  }
}
