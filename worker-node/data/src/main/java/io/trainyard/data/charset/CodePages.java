package io.trainyard.data.charset;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;

/**
 * Finds the code page of a text that is not proper UTF-8: the one in which the text reads like a
 * language, so that its letters carry the least information.
 */
public final class CodePages {

  private static final int SAMPLE_BYTES = 1 << 15;

  /** The cost of an ASCII letter, which can also be part of a character of two bytes. */
  private static final double ASCII_BITS = 5;

  private static final double ODD_NEIGHBOUR_BITS = 3;
  private static final double CAPITAL_IN_WORD_BITS = 6;

  /** The cost of each likelier language, and of each likelier code page of a language. */
  private static final double LANGUAGE_BITS = 0.3;

  private static final double CODE_PAGE_BITS = 7;

  /** Units and thousands marks in Windows-1252, which stand in texts of all languages. */
  private static final Pattern UNITS =
      Pattern.compile(
          "(?<![\\x80-\\xFF])(?:(?:°[CF]?|(?<=m)[²³]|[\\x80£±¼½¾]|(?<=\\d)\\xA0(?=\\d))"
              + "(?![a-z\\x80-\\xFF])|µ(?=[a-z]))");

  /** Windows writes the names in zip files in the code page that DOS had for its language. */
  private static final Map<String, String> OF_DOS =
      Map.of(
          "Windows-1250",
          "IBM852",
          "Windows-1251",
          "IBM866",
          "Windows-1252",
          "IBM850",
          "Windows-1253",
          "x-IBM737",
          "Windows-1254",
          "IBM857",
          "Windows-1255",
          "IBM862",
          "Windows-1257",
          "IBM775");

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
  public static String find(IOSupplier<InputStream> file, long firstLetter) throws IOException {
    try (InputStream in = file.get()) {
      in.skipNBytes(Math.max(0, firstLetter - 1));
      String bytes = new String(in.readNBytes(SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
      String words = UNITS.matcher(bytes).replaceAll("");
      return new CodePages(words.getBytes(StandardCharsets.ISO_8859_1)).find(CodePages::ofTexts);
    }
  }

  /** Returns the name of the code page of the names in a zip file, which are not UTF-8. */
  public static String ofFileNames(byte[] names) {
    return new CodePages(Arrays.copyOf(names, Math.min(names.length, SAMPLE_BYTES)))
        .find(CodePages::ofZipFiles);
  }

  private static List<String> ofTexts(Alphabet alphabet) {
    return Stream.concat(alphabet.codePages().stream(), Stream.of("UTF-8")).toList();
  }

  private static List<String> ofZipFiles(Alphabet alphabet) {
    String usual = alphabet.codePages().get(0);
    return List.of(OF_DOS.getOrDefault(usual, usual), usual);
  }

  private String find(Function<Alphabet, List<String>> candidates) {
    String best = "";
    double fewest = Double.POSITIVE_INFINITY;
    double unlikelyLanguage = 0;
    for (Alphabet alphabet : Alphabet.values()) {
      List<String> pages = candidates.apply(alphabet);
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
