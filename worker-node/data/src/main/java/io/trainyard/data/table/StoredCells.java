package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.table.cell.ValueText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Turns the stored numbers of a row back into what its cells said. */
final class StoredCells {
  private static final int MAX_VALUES = 50;
  private static final int FLOAT_DIGITS = 6;
  private static final long DAY_SECONDS = 24 * 60 * 60;

  private StoredCells() {}

  static List<String> values(List<Feature> features, float[] numbers) {
    return IntStream.range(0, Math.min(MAX_VALUES, numbers.length))
        .mapToObj(i -> formatNumber(original(features.get(i), numbers[i])))
        .toList();
  }

  static Map<String, String> of(TablePreparation table, float[] numbers) {
    Map<String, String> cells = new LinkedHashMap<>();
    int at = 0;
    for (InputColumn input : table.inputs().stream().limit(ItemOrigin.MAX_CELLS).toList()) {
      cells.put(input.name(), cell(input, numbers, at));
      at += input.size();
    }
    return cells;
  }

  /** A word that had no number of its own is lost, and shown as an empty cell. */
  private static String cell(InputColumn input, float[] numbers, int at) {
    if (input instanceof InputColumn.NumberInput number) {
      int flag = number.derived().indexOf(DerivedInput.GAP);
      return flag >= 0 && numbers[at + 1 + flag] > 0
          ? ""
          : text(original(number.features().get(0), numbers[at]), number.syntax());
    }
    List<String> values = ((InputColumn.CategoryInput) input).values();
    return IntStream.range(0, values.size())
        .filter(value -> numbers[at + value] > 0)
        .mapToObj(values::get)
        .findFirst()
        .orElse("");
  }

  private static String text(double value, NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT, DECIMAL_COMMA -> Words.number(value, FLOAT_DIGITS);
      case YES_NO -> value >= 0.5 ? "yes" : "no";
      case TIME -> ValueText.of(Math.rint(value), syntax);
      // A float does not hold the seconds of a date, so midnight may come back as 23:59.
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST ->
          ValueText.of(Math.floor(value / DAY_SECONDS + 0.01) * DAY_SECONDS, syntax);
    };
  }

  /**
   * Returns the original value without the decimals that the stored float cannot hold, which would
   * turn 0 into a tiny number.
   */
  private static double original(Feature feature, float stored) {
    double held = Math.ulp(stored) * feature.deviation();
    double unit = Math.pow(10, Math.ceil(Math.log10(held)));
    return Math.rint(feature.value(stored) / unit) * unit;
  }

  /** Rounds to five digits, which are enough for a sample. */
  private static String formatNumber(double value) {
    String text = String.format(Locale.ROOT, "%.5g", value);
    double rounded = Double.parseDouble(text);
    return rounded == Math.rint(rounded) && Math.abs(rounded) < 1e6
        ? String.valueOf((long) rounded)
        : String.valueOf(rounded);
  }
}
