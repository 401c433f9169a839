package io.trainyard.data.table.cell;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds words in a list, whatever their letter case, a period at their end, and however their
 * characters are composed. Letter case counts only where it is deliberate, as in hAd. Not
 * thread-safe while words are added.
 */
public final class WordIndex {
  /** Matches words that have only one spelling apart from their letter case. */
  private static final Pattern PLAIN = Pattern.compile("[!-~]*[!--/-~](?<!\\.0{1,9})");

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}\\p{Cc}]+");
  private static final Pattern ZERO_DECIMALS = Pattern.compile("(-?\\d+)\\.0+");

  /** A single letter, or an upper-case letter within a word that has lower-case ones, too. */
  private static final Pattern DELIBERATE_CASE =
      Pattern.compile("\\p{L}|.*\\p{Ll}\\p{Lu}.*|.*\\p{Lu}{2}\\p{Ll}.*");

  private final List<String> words = new ArrayList<>();
  private final Map<String, Integer> exact = new HashMap<>();
  private final Map<String, Integer> folded = new HashMap<>();

  public static WordIndex of(List<String> words) {
    WordIndex index = new WordIndex();
    words.forEach(index::add);
    return index;
  }

  /** Adds a word, whose number is the number of words before it. */
  public void add(String word) {
    int number = exact.size();
    exact.put(word, number);
    words.add(word);
    folded.putIfAbsent(fold(word), number);
  }

  /** Returns the number of a word, or -1 if it is unknown. */
  public int find(CharSequence text) {
    String word = text.toString();
    Integer number = exact.get(word);
    return number != null ? number : folded.getOrDefault(fold(word), -1);
  }

  /**
   * Like {@link #find}, but tells words apart whose letter case is deliberate: a and A, or had and
   * hAd.
   */
  public int findSpelling(String word) {
    String name = name(word);
    int number = find(name);
    boolean same = number < 0 || words.get(number).equals(name);
    return same || !(isDeliberate(name) || isDeliberate(words.get(number))) ? number : -1;
  }

  private static boolean isDeliberate(String word) {
    return DELIBERATE_CASE.matcher(word).matches();
  }

  private static String fold(String word) {
    if (PLAIN.matcher(word).matches()) {
      return word.toLowerCase(Locale.ROOT);
    }
    String name = name(Normalizer.normalize(word, Normalizer.Form.NFKC));
    String lowerCase = name.toLowerCase(Locale.ROOT);
    return lowerCase.length() > 2 && lowerCase.endsWith(".")
        ? lowerCase.substring(0, lowerCase.length() - 1)
        : lowerCase;
  }

  /** Removes what nobody sees: control characters, kinds of blanks, and separate accents. */
  public static String visible(String word) {
    String composed = Normalizer.normalize(word, Normalizer.Form.NFC);
    return BLANKS.matcher(INVISIBLE.matcher(composed).replaceAll("")).replaceAll(" ").strip();
  }

  /** Also removes the decimals of a whole number, which some programs write. */
  public static String name(String word) {
    String name = visible(word);
    Matcher number = ZERO_DECIMALS.matcher(name);
    return number.matches() ? number.group(1) : name;
  }
}
