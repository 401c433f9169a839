package io.trainyard.tools.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a process uses at one moment.
 *
 * @param minute minutes since the soak started
 */
record ResourceSample(double minute, ResidentMemory memory, long openFiles) {

  /** Reads the values from the /proc file system; empty without it or if the process has ended. */
  static Optional<ResourceSample> of(long pid, double minute) {
    Path process = Path.of("/proc", Long.toString(pid));
    try (Stream<Path> files = Files.list(process.resolve("fd"))) {
      // The names of mapped files may have any encoding.
      ResidentMemory memory =
          ResidentMemory.of(
              Files.readAllLines(process.resolve("smaps"), StandardCharsets.ISO_8859_1));
      return memory.total() == 0
          ? Optional.empty()
          : Optional.of(new ResourceSample(minute, memory, files.count()));
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
  }
}
