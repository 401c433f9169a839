package io.trainyard.localcluster.process;

import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * The log of one service: the current file and the previous one, both of limited size. Not
 * thread-safe, but the service may write at the same time.
 */
public record ServiceLogFile(Path path) {
  private static final long MAX_BYTES_AT_START = 5L << 20;
  private static final long MAX_BYTES_WHILE_OPEN = 50L << 20;

  /** Moves a large log aside. Call it only before the service opens the log. */
  void rotateIfLarge() throws IOException {
    if (Files.exists(path) && Files.size(path) > MAX_BYTES_AT_START) {
      PatientFiles.move(path, previous(), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Copies and empties a large log that the service has open. May lose lines written meanwhile. */
  public void truncateIfTooLarge() throws IOException {
    if (Files.exists(path) && Files.size(path) > MAX_BYTES_WHILE_OPEN) {
      Files.copy(path, previous(), StandardCopyOption.REPLACE_EXISTING);
      try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
        file.truncate(0);
      }
    }
  }

  private Path previous() {
    return path.resolveSibling(path.getFileName() + ".1");
  }
}
