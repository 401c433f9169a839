package io.trainyard.data.table.cell;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much a cell reads like running text, as opposed to a name, a code or an address. */
public enum TextLikeness {
  /** One word, a code, a link, or a few words with capitals. */
  NAME,
  /** A few words, such as "play music", but also "ford torino". */
  PHRASE,
  SENTENCE;

  /** The start of a long text shows what it is. */
  private static final int EXAMINED = 300;

  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");
  private static final Pattern WORD =
      Pattern.compile("\\p{P}{0,3}+(\\p{L}[\\p{L}\\p{M}\\p{Cf}'\u2019-]*+)[\\p{P}\\p{S}]*+");

  /** Scripts that have no blanks between words, or few. */
  private static final Set<UnicodeScript> DENSE =
      EnumSet.of(UnicodeScript.HAN, UnicodeScript.HIRAGANA, UnicodeScript.HANGUL);

  /** Scripts without blanks whose letters stand for sounds, so names are about twice as long. */
  private static final Set<UnicodeScript> UNSPACED =
      EnumSet.of(
          UnicodeScript.KATAKANA,
          UnicodeScript.THAI,
          UnicodeScript.LAO,
          UnicodeScript.KHMER,
          UnicodeScript.MYANMAR,
          UnicodeScript.TIBETAN);

  public static TextLikeness of(CharSequence cell) {
    if (!mayHaveSeveralWords(cell)) {
      return NAME;
    }
    String start = cell.subSequence(0, Math.min(EXAMINED, cell.length())).toString();
    double syllables = start.codePoints().mapToDouble(TextLikeness::syllables).sum();
    TextLikeness unspaced = syllables >= 8 ? SENTENCE : syllables >= 5 ? PHRASE : NAME;
    TextLikeness spaced = ofWords(start);
    return unspaced.compareTo(spaced) > 0 ? unspaced : spaced;
  }

  /** Saves the work for the ids and codes of large tables. */
  private static boolean mayHaveSeveralWords(CharSequence cell) {
    for (int i = 0; i < cell.length(); i++) {
      if (cell.charAt(i) <= ' ' || cell.charAt(i) > '~') {
        return true;
      }
    }
    return false;
  }

  private static double syllables(int character) {
    if (character < 0x80) {
      return 0;
    }
    UnicodeScript script = UnicodeScript.of(character);
    return DENSE.contains(script) ? 1 : UNSPACED.contains(script) ? 0.4 : 0;
  }

  /** Names have capitals; in scripts without them, only the number of words tells. */
  private static TextLikeness ofWords(String text) {
    int words = 0;
    int small = 0;
    int caseless = 0;
    for (String token : BLANKS.splitAsStream(text).toList()) {
      Matcher word = WORD.matcher(token);
      if (word.matches()) {
        int first = word.group(1).codePointAt(0);
        words++;
        small += Character.isLowerCase(first) ? 1 : 0;
        caseless += Character.getType(first) == Character.OTHER_LETTER ? 1 : 0;
      }
    }
    if (words >= 7 || caseless >= 5 || (words >= 4 && small >= 2)) {
      return SENTENCE;
    }
    return words >= 5 || caseless >= 3 || (words >= 2 && small >= 1) ? PHRASE : NAME;
  }
}
