package io.trainyard.data.table.cell;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * The unit or currency of a column of numbers. A cell in another unit is converted or refused; a
 * number without a unit is in the unit of its column.
 *
 * @param sign empty if the unit is unknown
 * @param certain false if it is only a hint, which says nothing about money in a column with a
 *     physical unit, or the reverse: the column price_kg may have euros
 */
public record Unit(String sign, boolean certain) {
  public static final Unit NONE = new Unit("", false);

  /** A sign such as $ can stand for several currencies. */
  static final List<Set<String>> SPELLINGS =
      List.of(
          Set.of("lb", "lbs"),
          Set.of("l", "L"),
          Set.of("ml", "mL", "cc", "CC"),
          Set.of("hp", "bhp"),
          Set.of("°", "°C"),
          Set.of("°", "°F"),
          Set.of("€", "EUR"),
          Set.of("£", "GBP"),
          Set.of("CHF", "Fr.", "SFr."),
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

  /** The size of each unit in the first unit of its quantity. */
  private static final List<Map<String, Double>> SIZES =
      Stream.of(
              "g=1 mg=1e-3 kg=1e3 t=1e6 oz=28.349523125 lb=453.59237 lbs=453.59237",
              "mm=1 cm=10 m=1e3 km=1e6 in=25.4 ft=304.8 mi=1609344",
              "ml=1 mL=1 cc=1 CC=1 cl=10 l=1e3 L=1e3",
              "ms=1 s=1e3 min=6e4 h=3.6e6",
              "km/h=1 mph=1.609344",
              "W=1 kW=1e3 PS=735.49875 hp=745.69987 bhp=745.69987",
              "‰=1 %=10",
              "°F=1 °C=1.8")
          .map(sizes -> Stream.of(sizes.split(" ")).map(size -> size.split("=")))
          .map(sizes ->
              sizes.collect(Collectors.toMap(size -> size[0], size -> Double.valueOf(size[1]))))
          .toList();

  private static final double FREEZING_FAHRENHEIT = 32;
  private static final Pattern SIGN = Pattern.compile("[\\p{L}\\p{Sc}°%‰][\\p{L}\\p{Sc}/².]*");

  /** Matches weight_kg and Weight (g), but no rate such as fat_per_kg, and not time_min. */
  private static final Pattern IN_NAME =
      Pattern.compile("(?i).*(?:[(\\[](.+)[)\\]]|(?<!per|pro)[_ ](?!min$|in$)([^_ ]{2,}|\\p{Sc}))");

  /**
   * Returns the unit of a column.
   *
   * @param usual the unit of most of its cells; if that is empty, the end of its name may tell
   */
  public static Unit of(String name, String usual) {
    Matcher named = IN_NAME.matcher(name);
    if (!usual.isEmpty() || !named.matches()) {
      return new Unit(usual, !usual.isEmpty());
    }
    String word = StringUtils.defaultIfEmpty(named.group(1), named.group(2));
    String code = word.toUpperCase(Locale.ROOT);
    return isKnown(word)
        ? new Unit(word, false)
        : isKnown(code) && DecoratedNumber.isCurrency(code) ? new Unit(code, false) : NONE;
  }

  public static Unit ofLabel(@Nullable Preparation preparation) {
    return preparation instanceof TablePreparation table && table.numberLabel() != null
        ? of(Objects.toString(table.classColumn(), ""), Objects.toString(table.labelUnit(), ""))
        : NONE;
  }

  /** Returns the unit of a cell without the marks in {@code 49,- €}; of $5 USD, it is USD. */
  public static String signOf(CharSequence cell) {
    String sign = cell.isEmpty() ? "" : StringUtils.strip(NumberCells.unit(cell), "., ");
    if (sign.endsWith("Fr")) {
      return sign + ".";
    }
    return sign.length() == 4 && sign.matches("\\p{Sc}[A-Z]{3}") ? sign.substring(1) : sign;
  }

  public static boolean isKnown(String sign) {
    return DecoratedNumber.UNITS.contains(sign) || isMoney(sign);
  }

  private static boolean isMoney(String sign) {
    return !sign.isEmpty() && DecoratedNumber.isCurrency(sign);
  }

  /** Returns a parser that answers in this unit, and with NaN for a cell that it must refuse. */
  public CellParser converting(CellParser numbers) {
    return sign.isEmpty() ? numbers : cell -> convert(numbers.parse(cell), signOf(cell));
  }

  /** Returns a value that is given in another unit in this one, or NaN. */
  public double convert(double value, String given) {
    if (given.isEmpty() || isSpelled(given)) {
      return value;
    }
    for (Map<String, Double> sizes : SIZES) {
      Double from = sizes.get(given);
      Double to = sizes.get(sign);
      if (from != null && to != null) {
        return (value * from + zeroOf(given) - zeroOf(sign)) / to;
      }
    }
    return certain || (isKnown(given) && isMoney(given) == isMoney(sign)) ? Double.NaN : value;
  }

  private static double zeroOf(String sign) {
    return sign.equals("°C") ? FREEZING_FAHRENHEIT : 0;
  }

  private boolean isSpelled(String given) {
    return given.equals(sign)
        || SPELLINGS.stream().anyMatch(unit -> unit.contains(given) && unit.contains(sign));
  }

  /** Returns whether a cell has a unit, even an unknown one, that cannot become this one. */
  public boolean refuses(CharSequence cell) {
    String given = sign.isEmpty() ? "" : signOf(cell);
    return Double.isNaN(convert(0, given)) && SIGN.matcher(given).matches();
  }

  /** Throws an error with this code if the cell is {@linkplain #refuses refused}. */
  public void check(String column, CharSequence cell, ErrorCode code) {
    if (refuses(cell)) {
      throw new TrainyardException(
          code,
          ImportNote.CELL_UNIT_REFUSED.sentence(column, Words.printable(cell.toString()), sign));
    }
  }
}
