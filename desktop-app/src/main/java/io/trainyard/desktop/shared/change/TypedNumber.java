package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.text.LocalFormats;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a number as a person types it in the window's language. Pure. */
final class TypedNumber {
  private TypedNumber() {}

  /** The number with a decimal point and without groups; empty if the text is no number. */
  static Optional<String> read(String typed, LocalFormats formats) {
    String separator = formats.integer(1000).substring(1, 2);
    boolean grouped =
        typed.matches(
            "-?[1-9]\\d{0,2}(%1$s\\d{3})+((?!%1$s)[.,]\\d+)?".formatted(Pattern.quote(separator)));
    String plain = (grouped ? typed.replace(separator, "") : typed).replace(',', '.');
    return Optional.of(plain).filter(text -> text.matches("-?\\d+(\\.\\d+)?"));
  }
}
