package io.trainyard.contract.codec;

import io.trainyard.contract.internal.text.StoredSentence;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** Makes text from outside safe to show in a terminal or a log, and shortens lists. */
public final class Words {
  private static final int MAX_LENGTH = 60;

  private Words() {}

  /**
   * Replaces control characters with "?" and cuts the text after 60 characters, so that it cannot
   * forge a line or a terminal sequence.
   */
  public static String printable(String text) {
    return safe(text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text);
  }

  /** Like {@link #printable}, but keeps the full length and turns tabs into spaces. */
  public static String safe(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    text.codePoints()
        .map(c -> c == '\t' ? ' ' : c)
        .forEach(c -> safe.appendCodePoint(isPrintable(c) ? c : '?'));
    return safe.toString();
  }

  /** Like {@link #safe}, for a line of output or code: tabs reach to every eighth column. */
  public static String safeLine(String line) {
    StringBuilder wide = new StringBuilder(line.length());
    int from = 0;
    for (int tab = line.indexOf('\t'); tab >= 0; tab = line.indexOf('\t', from)) {
      wide.append(line, from, tab).repeat(' ', 8 - wide.length() % 8);
      from = tab + 1;
    }
    return safe(wide.append(line, from, line.length()).toString());
  }

  /** Names all entries of a list: "a, b or c". */
  public static String all(List<String> words, String conjunction) {
    int last = words.size() - 1;
    String others = String.join(", ", words.subList(0, last));
    return others.isEmpty() ? words.get(last) : others + " " + conjunction + " " + words.get(last);
  }

  /** Names the first entries of a list: "a, b and 3 more". */
  public static String some(List<String> all, int limit) {
    return first(all.subList(0, Math.min(limit, all.size())), all.size());
  }

  /** Like {@link #some}, where only the first entries are known and how many there are. */
  public static String first(List<String> first, long total) {
    long more = total - first.size();
    String named = String.join(", ", first);
    return more > 0 ? new StoredSentence("list.more").fill(named, more) : named;
  }

  /** Whether a character cannot move the cursor, end a line or change the text direction. */
  public static boolean isPrintable(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  /** A value with all whole digits and at least four: 12,412 or 0.03125. */
  public static String amount(double value) {
    return Math.abs(value) >= 1000 ? String.format(Locale.ROOT, "%,.0f", value) : number(value, 4);
  }

  /** Formats a fraction, such as 91 %, with a decimal if one item is less than a whole percent. */
  public static String percent(double share, long items) {
    return String.format(Locale.ROOT, items < 200 ? "%.0f %%" : "%.1f %%", 100 * share);
  }

  /** A number with at most so many significant digits and without an exponent, such as 12400. */
  public static String number(double value, int digits) {
    return Double.isFinite(value)
        ? new BigDecimal(value, new MathContext(digits)).stripTrailingZeros().toPlainString()
        : Double.toString(value);
  }

  /** A predicted number with few digits, but enough to show its error: years need more. */
  public static String answer(double predicted, double actual) {
    double needed = 2 + Math.log10(Math.abs(predicted / (predicted - actual)));
    return number(predicted, needed > 4 ? (int) Math.min(15, Math.ceil(needed)) : 4);
  }
}
