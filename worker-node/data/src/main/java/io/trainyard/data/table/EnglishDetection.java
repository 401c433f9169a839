package io.trainyard.data.table;

import io.trainyard.data.heuristics.Shares;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells from frequent words whether the texts of a column are English. In doubt they are not: the
 * encoder for many languages also reads English. Not thread-safe.
 */
final class EnglishDetection {
  private static final int EXAMINED_CHARACTERS = 300;
  private static final Pattern NO_LETTERS = Pattern.compile("[^\\p{L}\\p{M}]+");

  /** Frequent English words, except those frequent in other languages, such as a, in, is and no. */
  private static final Set<String> ENGLISH =
      words(
          "the and you your for that this with have has are not but what how can it my be from"
              + " they will would about there when where which who why just get please very were"
              + " been our their its at by if out up new good great she his to of");

  /** Words that are frequent in other languages with Latin letters, and rare in English. */
  private static final Set<String> OTHER =
      words(
          "der das und ist nicht ich ein eine mit den zu sehr auf wie mein bitte het een niet ik"
              + " voor dat zijn le les est et une pas je pour des du que qui el los una por para"
              + " es muy mi de la il che di non sono um uma com och att det jag ikke og er nie jest"
              + " na se bir ve bu yang dan tidak saya ini ja ei si ang ng sa kwa");

  private long english;
  private long other;
  private long texts;

  private static Set<String> words(String all) {
    return Set.of(all.split(" "));
  }

  void add(String text) {
    String start = text.substring(0, Math.min(EXAMINED_CHARACTERS, text.length()));
    int votes =
        NO_LETTERS
            .splitAsStream(start.toLowerCase(Locale.ROOT))
            .mapToInt(EnglishDetection::vote)
            .sum();
    english += votes > 0 ? 1 : 0;
    other += votes < 0 ? 1 : 0;
    texts += text.isEmpty() ? 0 : 1;
  }

  private static int vote(String word) {
    if (ENGLISH.contains(word)) {
      return 1;
    }
    return OTHER.contains(word) || word.chars().anyMatch(c -> c > '~') ? -1 : 0;
  }

  /** Headlines and commands often have none of the words, so a quarter of the texts is enough. */
  boolean isEnglish() {
    boolean hardlyOthers = english > 10 * other;
    return hardlyOthers && Shares.reaches(english, texts, 25);
  }
}
