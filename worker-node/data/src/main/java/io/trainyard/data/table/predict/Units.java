package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.table.cell.NumberCells;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/** Compares the unit of a new cell with that of the training data, which its example shows. */
final class Units {
  /** A sign such as $ can stand for several currencies. */
  private static final List<Set<String>> SPELLINGS =
      List.of(
          Set.of("lb", "lbs"),
          Set.of("l", "L"),
          Set.of("ml", "mL", "cc", "CC"),
          Set.of("hp", "bhp"),
          Set.of("°", "°C"),
          Set.of("°", "°F"),
          Set.of("€", "EUR"),
          Set.of("£", "GBP"),
          Set.of("CHF", "Fr", "SFr"),
          Set.of("$", "USD", "US$"),
          Set.of("$", "CAD"),
          Set.of("$", "AUD"),
          Set.of("R$", "BRL"),
          Set.of("¥", "￥", "JPY", "円"),
          Set.of("¥", "￥", "CNY", "元"),
          Set.of("₩", "￦", "KRW", "원"),
          Set.of("₹", "INR", "Rs"),
          Set.of("kr", "SEK"),
          Set.of("kr", "NOK"),
          Set.of("kr", "DKK"),
          Set.of("zł", "PLN"),
          Set.of("Kč", "CZK"),
          Set.of("Ft", "HUF"));

  private Units() {}

  /** A note if both have a unit, and not the same. A bare number can be in any unit. */
  static Optional<String> difference(NumberInput input, String cell) {
    if (input.syntax() != NumericColumnFormat.DECIMAL_POINT
        && input.syntax() != NumericColumnFormat.DECIMAL_COMMA) {
      return Optional.empty();
    }
    String given = of(cell);
    String learned = given.isEmpty() ? "" : of(input.example());
    return learned.isEmpty() || areSame(given, learned)
        ? Optional.empty()
        : Optional.of(ImportNote.CELL_OTHER_UNIT.sentence(input.name(), given, learned));
  }

  /** Returns the unit without the marks in {@code 49,- €} and {@code Fr. 5}. */
  private static String of(String cell) {
    return cell.isEmpty() ? "" : StringUtils.strip(NumberCells.unit(cell), "., ");
  }

  private static boolean areSame(String first, String second) {
    return first.equals(second)
        || SPELLINGS.stream().anyMatch(unit -> unit.contains(first) && unit.contains(second));
  }
}
