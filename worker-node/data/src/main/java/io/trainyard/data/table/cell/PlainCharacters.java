package io.trainyard.data.table.cell;

/**
 * Replaces characters that look like others but are not the same: blanks at which no line breaks,
 * as French and German programs write them, and the wide digits and marks of East Asian keyboards.
 */
final class PlainCharacters {
  private static final char FIRST_WIDE = '\uFF01';
  private static final char LAST_WIDE = '\uFF5E';

  private PlainCharacters() {}

  static CharSequence of(CharSequence text) {
    for (int i = 0; i < text.length(); i++) {
      if (plain(text.charAt(i)) != text.charAt(i)) {
        return replaced(text);
      }
    }
    return text;
  }

  private static String replaced(CharSequence text) {
    StringBuilder plain = new StringBuilder(text.length());
    text.chars().forEach(c -> plain.append(plain((char) c)));
    return plain.toString();
  }

  private static char plain(char c) {
    if (c <= '~') {
      return c;
    }
    boolean wide = c >= FIRST_WIDE && c <= LAST_WIDE;
    return wide ? (char) (c - FIRST_WIDE + '!') : Character.isSpaceChar(c) ? ' ' : c;
  }
}
