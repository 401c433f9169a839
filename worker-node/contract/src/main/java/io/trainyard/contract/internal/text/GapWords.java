package io.trainyard.contract.internal.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;

/** Words that programs and people write where a value is missing. */
public final class GapWords {
  private static final int MAX_LENGTH = 13;
  public static final Set<String> CERTAIN =
      Set.of(
          "na",
          "n/a",
          "n.a.",
          "nan",
          "null",
          "nat",
          "<na>",
          "<null>",
          "(null)",
          "?",
          "\\n",
          "k.a.",
          "#n/a",
          "#nv",
          "#null!",
          "#div/0!",
          "#value!",
          "#ref!",
          "#name?",
          "#num!",
          "#wert!",
          "inf",
          "-inf",
          "+inf",
          "infinity",
          "-infinity",
          "1.#ind",
          "-1.#ind",
          "1.#qnan");
  public static final Set<String> POSSIBLE =
      Set.of(
          "none",
          "nil",
          "-",
          "--",
          "---",
          "–",
          "—",
          ".",
          "..",
          "...",
          "*",
          "unknown",
          "missing",
          "n.d.",
          "not available",
          "unbekannt");

  private GapWords() {}

  /** Returns whether the text means a missing value wherever it stands. */
  public static boolean isCertain(CharSequence text) {
    return isIn(CERTAIN, text);
  }

  /** Whether the text means a missing value among numbers, but may be a value among words. */
  public static boolean isPossible(CharSequence text) {
    return isIn(POSSIBLE, text);
  }

  /** Returns whether a cell that is added to a dataset with these classes has no label. */
  public static boolean isNoLabel(String cell, Collection<String> classes) {
    return cell.isBlank() || (isCertain(cell.strip()) && !classes.contains(cell.strip()));
  }

  private static boolean isIn(Set<String> words, CharSequence text) {
    return text.length() <= MAX_LENGTH && words.contains(text.toString().toLowerCase(Locale.ROOT));
  }
}
