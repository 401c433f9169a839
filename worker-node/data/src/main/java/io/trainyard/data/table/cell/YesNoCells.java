package io.trainyard.data.table.cell;

import java.util.Locale;
import java.util.Set;

/** Parses the words for yes and no in the languages and programs that write them into tables. */
public final class YesNoCells {
  private static final int MAX_LENGTH = 9;
  static final Set<String> YES =
      Set.of(
          """
          yes y true t on ja j wahr oui o vrai sí si s sì verdadero vero sim 1
          """
              .strip()
              .split("\\s", -1));
  static final Set<String> NO =
      Set.of("no", "n", "false", "f", "off", "nein", "falsch", "non", "faux", "falso", "não", "0");

  private YesNoCells() {}

  /** Returns 1 for yes, 0 for no and NaN for anything else. */
  public static double parse(CharSequence text) {
    if (text.length() > MAX_LENGTH) {
      return Double.NaN;
    }
    String word = text.toString().toLowerCase(Locale.ROOT);
    return YES.contains(word) ? 1 : NO.contains(word) ? 0 : Double.NaN;
  }
}
