package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A piece of markup. Only templates, which are constants of this package, can bring in tags; any
 * other text is escaped here.
 */
final class Html {
  static final Html EMPTY = new Html("");

  private static final String GAP = "{}";

  private final String markup;

  private Html(String markup) {
    this.markup = markup;
  }

  /**
   * Fills each {@code {}}, which may stand between tags or in an attribute with double quotes.
   *
   * @param values markup, streams of values, or anything else, which becomes text
   */
  static Html of(String template, Object... values) {
    StringBuilder filled = new StringBuilder();
    int from = 0;
    for (Object value : values) {
      int gap = template.indexOf(GAP, from);
      if (gap < 0) {
        throw new IllegalArgumentException("too many values for " + template);
      }
      append(value, filled.append(template, from, gap));
      from = gap + GAP.length();
    }
    if (template.indexOf(GAP, from) >= 0) {
      throw new IllegalArgumentException("too few values for " + template);
    }
    return new Html(filled.append(template, from, template.length()).toString());
  }

  /** Like {@link #of}, with a template from this package's resources. */
  static Html resource(String name, Object... values) {
    try (InputStream in = Objects.requireNonNull(Html.class.getResourceAsStream(name), name)) {
      return of(new String(in.readAllBytes(), StandardCharsets.UTF_8), values);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Html section(String id, String title, Html... content) {
    return of("<section id=\"{}\"><h2>{}</h2>\n{}</section>\n", id, title, Stream.of(content));
  }

  /** A paragraph that explains what follows. */
  static Html note(String text) {
    return of("<p class=\"note\">{}</p>\n", text);
  }

  private static void append(Object value, StringBuilder out) {
    if (value instanceof Html html) {
      out.append(html.markup);
    } else if (value instanceof Stream<?> values) {
      values.forEachOrdered(one -> append(one, out));
    } else {
      value.toString().codePoints().forEach(character -> escape(character, out));
    }
  }

  private static void escape(int character, StringBuilder out) {
    switch (character) {
      case '&', '<', '>', '"', '\'' -> out.append("&#").append(character).append(';');
      // Persian, Indic scripts and emoji need the two joiners.
      case '\n', '\t', 0x200C, 0x200D -> out.appendCodePoint(character);
      case '\r' -> out.append(' ');
      default -> out.appendCodePoint(isShown(character) ? character : 0xFFFD);
    }
  }

  /** A browser may know characters that are newer than this JDK. */
  private static boolean isShown(int character) {
    return Words.isPrintable(character) || (!Character.isDefined(character) && character > 0xFFFF);
  }

  @Override
  public String toString() {
    return markup;
  }
}
