package io.trainyard.contract.internal.layers;

import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Undoes what editors, web pages and PDF files do to the text of layers. */
public final class PastedText {
  /** Byte order marks, zero-width characters, soft hyphens, fillers and variation selectors. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cf}\\uFE00-\\uFE0F\\u034F\\u115F\\u1160\\u3164\\uFFA0]");

  /** Superscripts stay as they are, because 3² is not 32. */
  private static final Pattern VARIANT = Pattern.compile("[^\\p{ASCII}\\p{No}]");

  private static final Pattern QUOTE_OR_SPACE = Pattern.compile("[\\p{Pi}\\p{Pf}‚„′`'\"\\h]");
  private static final Pattern LINE_BREAK = Pattern.compile("[\\v、]");
  private static final Pattern DASH = Pattern.compile("[\\p{Pd}\\u2212]");
  private static final Pattern TIMES =
      Pattern.compile("(?<=\\d) *+[xX×✕✖⨉⨯*∗\\u0445\\u0425] *+(?=\\d)");

  private PastedText() {}

  /** Returns the text as it would be typed, with spaces in place of quotes. */
  public static String plain(String text) {
    String plain = INVISIBLE.matcher(text).replaceAll("").replace('´', ' ');
    plain =
        VARIANT
            .matcher(plain)
            .replaceAll(found ->
                Matcher.quoteReplacement(
                    Normalizer.normalize(found.group(), Normalizer.Form.NFKC)));
    plain = QUOTE_OR_SPACE.matcher(plain).replaceAll(" ");
    plain = LINE_BREAK.matcher(plain).replaceAll("\n");
    return TIMES.matcher(DASH.matcher(plain).replaceAll("-")).replaceAll("x");
  }

  /** Names the first character that cannot be seen, or that may only look like a Latin one. */
  static Optional<String> foreignCharacter(String text) {
    return text.codePoints()
        .filter(code -> code < ' ' ? code != '\n' : code > '~')
        .filter(code -> Character.UnicodeScript.of(code) != Character.UnicodeScript.LATIN)
        .mapToObj("U+%04X"::formatted)
        .findFirst();
  }
}
