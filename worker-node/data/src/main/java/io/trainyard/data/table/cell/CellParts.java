package io.trainyard.data.table.cell;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.CellPart.Kind;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Takes lists and codes apart. ONNX exports do the same with patterns. */
public final class CellParts {
  /** A longer number is no quantity, and a float could not hold it. */
  public static final int MAX_DIGITS = 7;

  /** The runs of letters, and those of digits, that are read from a code. */
  public static final int MAX_RUNS = 3;

  /** The most digits by which codes are grouped. */
  public static final int MAX_LEADING_DIGITS = 4;

  /** The characters around the items of lists, as Python, JSON and PostgreSQL write them. */
  private static final String WRAPPING = " \t\r\n\"'[]{}";

  private static final Pattern SEPARATOR = Pattern.compile("[|;,]");

  private CellParts() {}

  /** The different items of a list, in lower case. */
  public static Set<String> items(String cell) {
    Set<String> items = new LinkedHashSet<>();
    SEPARATOR
        .splitAsStream(folded(cell))
        .map(item -> StringUtils.strip(item, WRAPPING))
        .forEach(items::add);
    items.remove("");
    return items;
  }

  private static String folded(String cell) {
    return Normalizer.normalize(cell, Normalizer.Form.NFC)
        .replace('\u00A0', ' ')
        .toLowerCase(Locale.ROOT);
  }

  /** The first runs of letters, in lower case. */
  public static List<String> letters(String cell) {
    return runs(folded(cell), Character::isLetter);
  }

  /** The first runs of digits, without leading zeros. */
  public static List<String> numbers(String cell) {
    return runs(cell, c -> c >= '0' && c <= '9').stream()
        .map(CategoryCells::withoutLeadingZeros)
        .toList();
  }

  private static List<String> runs(String cell, IntPredicate belongs) {
    List<String> runs = new ArrayList<>();
    for (int from = 0, to = 0; from < cell.length() && runs.size() < MAX_RUNS; from = ++to) {
      while (to < cell.length() && belongs.test(cell.codePointAt(to))) {
        to += Character.charCount(cell.codePointAt(to));
      }
      if (to > from) {
        runs.add(cell.substring(from, to));
      }
    }
    return runs;
  }

  /** Returns NaN if there is no such run of digits, or if it is too long. */
  public static double number(List<String> numbers, int position) {
    boolean usable = position < numbers.size() && numbers.get(position).length() <= MAX_DIGITS;
    return usable ? Integer.parseInt(numbers.get(position)) : Double.NaN;
  }

  /** The items of a list, or the letters and then the numbers of a code. */
  public static List<String> all(String cell, boolean list) {
    return list
        ? List.copyOf(items(cell))
        : Stream.of(letters(cell), numbers(cell)).flatMap(List::stream).toList();
  }

  /** All parts that would be 1 for a list or a code. */
  public static List<CellPart> flags(String cell, boolean list) {
    if (list) {
      return items(cell).stream().map(item -> CellPart.flag(Kind.ITEM, 0, item)).toList();
    }
    List<CellPart> flags = new ArrayList<>();
    letters(cell).forEach(run -> flags.add(CellPart.flag(Kind.LETTERS, flags.size(), run)));
    String first = numbers(cell).stream().findFirst().orElse("");
    for (int kept = 1; kept <= MAX_LEADING_DIGITS && kept < first.length(); kept++) {
      String leading = first.substring(0, kept) + "x".repeat(first.length() - kept);
      flags.add(CellPart.flag(Kind.LEADING, 0, leading));
    }
    return flags;
  }
}
