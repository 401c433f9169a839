package io.trainyard.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The computer on which the bench runs. */
public record Machine(int cores, String processor, String java) {
  private static final Path CPU_INFO = Path.of("/proc/cpuinfo");

  public static Machine here() {
    return new Machine(
        Runtime.getRuntime().availableProcessors(),
        processor(CPU_INFO),
        System.getProperty("java.version", "unknown"));
  }

  /** The model of the processor, or its architecture if the file does not name a model. */
  static String processor(Path cpuInfo) {
    String architecture = System.getProperty("os.arch", "unknown");
    if (!Files.isReadable(cpuInfo)) {
      return architecture;
    }
    try (Stream<String> lines = Files.lines(cpuInfo)) {
      return lines
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse(architecture);
    } catch (IOException e) {
      return architecture + " (" + cpuInfo + " cannot be read: " + e.getMessage() + ")";
    }
  }
}
