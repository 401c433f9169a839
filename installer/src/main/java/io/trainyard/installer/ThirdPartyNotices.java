package io.trainyard.installer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Collects the licences and notices of all third-party components in the package. */
final class ThirdPartyNotices {
  private static final Pattern FILE =
      Pattern.compile(
          "(?i)(.*/)?(licen[cs]e|notice|thirdpartynotices|copying|copyright)([-_.][^/]*)?(?<!\\.class|\\.html)");
  private static final String SEPARATOR = "\n" + "=".repeat(100) + "\n";

  /** The jars that contain each text. */
  private final Map<String, Set<String>> jarsByText = new LinkedHashMap<>();

  void read(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (!entry.isDirectory() && FILE.matcher(entry.getName()).matches()) {
          String text = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
          add(jar.getFileName().toString(), text);
        }
      }
    }
  }

  void add(String owner, String text) {
    jarsByText
        .computeIfAbsent(text.replace("\r\n", "\n").strip(), found -> new TreeSet<>())
        .add(owner);
  }

  void write(Path file, Collection<BomComponent> components) throws IOException {
    List<String> lines = components.stream().map(BomComponent::line).sorted().distinct().toList();
    StringBuilder out = new StringBuilder();
    out.append("Trainyard contains these third-party components (name, version, licence):\n\n");
    lines.forEach(line -> out.append(line).append('\n'));
    out.append("\nThe licences of each Java runtime are in its folder legal.\n");
    jarsByText.forEach((text, owners) ->
        out.append(SEPARATOR)
            .append(String.join(", ", owners))
            .append(SEPARATOR)
            .append(text)
            .append('\n'));
    Files.writeString(file, out);
  }
}
