package io.trainyard.system.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Reads what Linux reports about memory and processes. Other systems report nothing. */
public final class ProcFiles {
  public static final Path MEMORY = Path.of("/proc/meminfo");

  private ProcFiles() {}

  public static Path ofProcess(long pid, String name) {
    return Path.of("/proc", Long.toString(pid), name);
  }

  /** Empty on other systems, and if the process has ended or belongs to another user. */
  public static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /** Adds up the lines with these names, such as {@code VmRSS: 12 kB}; empty if there are none. */
  public static OptionalLong bytes(Path file, String... names) {
    return Pattern.compile("(?m)^(?:" + String.join("|", names) + "):\\s*(\\d+)( kB)?")
        .matcher(text(file))
        .results()
        .mapToLong(line -> Long.parseLong(line.group(1)) * (line.group(2) == null ? 1 : 1024))
        .reduce(Long::sum);
  }
}
