package io.trainyard.installer;

import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The written offer that copyleft licences ask of a package without source code. The source jars of
 * Maven would not do: they lack the native code of Java, JavaFX and GCC's libraries.
 *
 * @param runtime the vendor and the exact version of the Java runtime
 */
record SourceOffer(String version, String runtime, Collection<BomComponent> components) {
  static final String FILE = "SOURCE-OFFER.txt";

  private static final Pattern COPYLEFT =
      Pattern.compile(
          "GPL|\\b(EPL|MPL|CDDL)|(?i:(General|Eclipse|Mozilla) Public|Common Development)");

  /**
   * @param template the text of the offer, with {@code {version}}, {@code {runtime}} and {@code
   *     {components}}
   */
  String fill(String template) {
    String lines =
        components.stream()
            .filter(component -> COPYLEFT.matcher(component.licences()).find())
            .map(BomComponent::line)
            .sorted()
            .distinct()
            .collect(Collectors.joining("\n"));
    return template
        .replace("{version}", version)
        .replace("{runtime}", runtime)
        .replace("{components}", lines);
  }
}
