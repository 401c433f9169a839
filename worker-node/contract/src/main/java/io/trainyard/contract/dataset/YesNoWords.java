package io.trainyard.contract.dataset;

import java.util.List;
import java.util.Locale;

/** The two words of a column of {@link NumericColumnFormat#YES_NO}. */
public record YesNoWords(String yes, String no) {
  /** No word is in two pairs, so a pair does not tell which of its words was given. */
  private static final List<String> PAIRS =
      List.of(
          "true false",
          "t f",
          "on off",
          "ja nein",
          "wahr falsch",
          "oui non",
          "vrai faux",
          "sim não",
          "1 0");

  /** The pair of a word, in its letter case; English if its opposite is not certain. */
  public static YesNoWords of(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    List<String> pair =
        PAIRS.stream()
            .map(both -> List.of(both.split(" ", -1)))
            .filter(both -> both.contains(lower))
            .findFirst()
            .orElse(word.length() == 1 ? List.of("y", "n") : List.of("yes", "no"));
    boolean upper = word.equals(word.toUpperCase(Locale.ROOT));
    int capitals = word.equals(lower) ? 0 : upper ? Integer.MAX_VALUE : 1;
    return new YesNoWords(capitalised(pair.get(0), capitals), capitalised(pair.get(1), capitals));
  }

  private static String capitalised(String word, int letters) {
    int end = Math.min(letters, word.length());
    return word.substring(0, end).toUpperCase(Locale.ROOT) + word.substring(end);
  }
}
