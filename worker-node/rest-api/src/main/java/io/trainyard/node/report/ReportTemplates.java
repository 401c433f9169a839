package io.trainyard.node.report;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.trainyard.contract.codec.Words;
import io.trainyard.system.file.Resources;
import java.io.StringReader;
import java.util.regex.Pattern;

/**
 * Fills the Mustache templates of this package. Only they can bring in tags: every value is
 * escaped, and a missing one is an error. Thread-safe.
 *
 * <p>So that templates can be laid out for reading, their indentation is dropped, and so is the
 * line break after a backslash or after a line with only a section, partial or comment tag.
 */
final class ReportTemplates {
  private static final Pattern LAYOUT =
      Pattern.compile("(?m)^ *(\\{\\{[#^/>!][^}]*}})\\n|^ +|\\\\\\n");
  private static final Template PAGE =
      Mustache.compiler()
          .strictSections(true)
          .withEscaper(ReportTemplates::escape)
          .withLoader(name -> new StringReader(source(name)))
          .compile(source("page"));

  private ReportTemplates() {}

  static String fill(ReportPage page) {
    return PAGE.execute(page);
  }

  private static String source(String name) {
    return name.endsWith(".css")
        ? Resources.text(ReportTemplates.class, name)
        : LAYOUT
            .matcher(Resources.text(ReportTemplates.class, name + ".mustache"))
            .replaceAll("$1");
  }

  private static String escape(String text) {
    StringBuilder out = new StringBuilder();
    text.codePoints().forEach(character -> escape(character, out));
    return out.toString();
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
}
