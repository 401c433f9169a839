package io.trainyard.data.table.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the code page of a text that is not proper UTF-8: the one in which the text reads like a
 * language, so that its letters carry the least information.
 */
final class CodePages {
  private static final int SAMPLE_BYTES = 1 << 15;

  /** For each letter of ASCII, which a character of two bytes can contain. */
  private static final double ASCII_BITS = 5;

  private static final double ODD_NEIGHBOUR_BITS = 3;
  private static final double CAPITAL_IN_WORD_BITS = 6;

  /** For each language, and for each code page of a language, before the one that is meant. */
  private static final double LANGUAGE_BITS = 0.3;

  private static final double CODE_PAGE_BITS = 7;

  /** Units and thousands marks in Windows-1252, which stand in texts of all languages. */
  private static final Pattern UNITS =
      Pattern.compile(
          "(?<![\\x80-\\xFF])(?:(?:°[CF]?|(?<=m)[²³]|[\\x80£±¼½¾]|(?<=\\d)\\xA0(?=\\d))"
              + "(?![a-z\\x80-\\xFF])|µ(?=[a-z]))");

  private final byte[] sample;
  private final Map<String, String> texts = new HashMap<>();

  private CodePages(byte[] sample) {
    this.sample = sample;
  }

  /**
   * Returns the name of the code page, or UTF-8 if that fits best although some letters are
   * damaged.
   *
   * @param firstLetter where the first byte stands that is not ASCII
   */
  static String find(TextEncoding.Bytes file, long firstLetter) throws IOException {
    try (InputStream in = file.open()) {
      in.skipNBytes(Math.max(0, firstLetter - 1));
      String bytes = new String(in.readNBytes(SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
      String words = UNITS.matcher(bytes).replaceAll("");
      return new CodePages(words.getBytes(StandardCharsets.ISO_8859_1)).find();
    }
  }

  private String find() {
    String best = "";
    double fewest = Double.POSITIVE_INFINITY;
    double unlikelyLanguage = 0;
    for (Alphabet alphabet : Alphabet.values()) {
      List<String> pages = new ArrayList<>(alphabet.codePages());
      pages.add("UTF-8");
      for (String page : pages) {
        double unlikelyPage = page.equals("UTF-8") ? 0 : pages.indexOf(page) * CODE_PAGE_BITS;
        double bits = bits(text(page), alphabet) + unlikelyPage + unlikelyLanguage;
        if (bits < fewest) {
          fewest = bits;
          best = page;
        }
      }
      unlikelyLanguage += LANGUAGE_BITS;
    }
    return best;
  }

  private String text(String codePage) {
    return texts.computeIfAbsent(codePage, name -> new String(sample, Charset.forName(name)));
  }

  private static double bits(String text, Alphabet alphabet) {
    double bits = 0;
    char before = '\n';
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        bits += c > ' ' ? ASCII_BITS : 0;
      } else {
        char after = i + 1 == text.length() ? '\n' : text.charAt(i + 1);
        boolean besideAscii = isAsciiLetter(before) || isAsciiLetter(after);
        bits += alphabet.bits(c);
        bits += Character.isLetter(c) && !alphabet.isUsual(besideAscii) ? ODD_NEIGHBOUR_BITS : 0;
      }
      boolean capital = Character.isLowerCase(before) && Character.isUpperCase(c);
      bits += capital && Math.max(before, c) >= 0x80 ? CAPITAL_IN_WORD_BITS : 0;
      before = c;
    }
    return bits;
  }

  private static boolean isAsciiLetter(char c) {
    return c < 0x80 && Character.isLetter(c);
  }
}
