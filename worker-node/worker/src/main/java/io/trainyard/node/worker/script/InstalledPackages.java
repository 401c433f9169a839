package io.trainyard.node.worker.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The packages of a virtual environment, each as "name==version". */
record InstalledPackages(List<String> pins) {
  private static final Pattern RECORD = Pattern.compile("^([\\w.]+)-([^-]+)\\.dist-info$");

  static InstalledPackages in(Path environment) throws IOException {
    try (Stream<Path> files = Files.walk(environment, 4)) {
      return new InstalledPackages(
          files
              .filter(file -> file.resolveSibling("").endsWith("site-packages"))
              .flatMap(file -> RECORD.matcher(file.getFileName().toString()).results())
              .map(found -> found.group(1).toLowerCase(Locale.ROOT) + "==" + found.group(2))
              .toList());
    }
  }

  boolean lacks(String requirement) {
    String name = requirement.split("[^\\w.-]", 2)[0].replace('-', '_');
    return pins.stream().noneMatch(pin -> pin.startsWith(name + "=="));
  }
}
