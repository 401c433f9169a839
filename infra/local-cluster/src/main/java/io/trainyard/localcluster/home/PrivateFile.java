package io.trainyard.localcluster.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files that only their owner can read. Thread-safe. */
public final class PrivateFile {
  private PrivateFile() {}

  /**
   * Replaces the file atomically: readers see either the old text or the new one. The text is on
   * disk before it gets its name; otherwise, the file could be empty after a power cut.
   */
  public static void write(Path file, String text) throws IOException {
    Path part =
        Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", ".part");
    try {
      OwnerOnly.restrict(part);
      Files.writeString(part, text, UTF_8, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      PatientFiles.move(
          part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      PatientFiles.delete(part);
    }
  }

  public static void writeJson(Path file, Object value) throws IOException {
    write(file, Json.pretty(value) + "\n");
  }
}
