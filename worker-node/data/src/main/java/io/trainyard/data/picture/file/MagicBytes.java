package io.trainyard.data.picture.file;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class MagicBytes {
  private static final int MAX_LENGTH = 16;

  private MagicBytes() {}

  /**
   * Returns a pattern for {@link #matches}; without alternatives, one that matches nothing.
   *
   * @param alternatives the possible first bytes as Latin-1 text; a question mark stands for any
   *     byte
   */
  static Pattern of(String... alternatives) {
    String regex =
        Stream.of(alternatives).map(MagicBytes::toRegex).collect(Collectors.joining("|"));
    return Pattern.compile(regex.isEmpty() ? "(?!)" : regex, Pattern.DOTALL);
  }

  private static String toRegex(String text) {
    return text.chars()
        .mapToObj(c -> c == '?' ? "." : String.format("\\x%02X", c))
        .collect(Collectors.joining());
  }

  static boolean matches(Pattern signature, byte[] file) {
    int length = Math.min(MAX_LENGTH, file.length);
    return signature.matcher(new String(file, 0, length, StandardCharsets.ISO_8859_1)).lookingAt();
  }
}
