package io.trainyard.localcluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.internal.file.PatientFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The log of one service: the current file and the previous one, both of limited size. Not
 * thread-safe, but the service may write at the same time.
 *
 * @param path the current file
 */
public record ServiceLogFile(Path path) {
  private static final long MAX_BYTES_AT_START = 5L << 20;
  private static final long MAX_BYTES_WHILE_OPEN = 50L << 20;
  private static final int EXCERPT_BYTES = 64 << 10;

  /** Moves a large log aside. Only before the service opens it. */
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

  /** The last lines, or the lines from the first recent error on, if there is one. */
  public List<String> excerpt(int lines) throws IOException {
    List<String> tail = tail();
    int from = Math.max(0, tail.size() - lines);
    for (int i = Math.max(0, tail.size() - 200); i < from; i++) {
      if (tail.get(i).contains("ERROR") || tail.get(i).startsWith("Exception")) {
        return tail.subList(i, i + lines);
      }
    }
    return tail.subList(from, tail.size());
  }

  private List<String> tail() throws IOException {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      long from = Math.max(0, file.length() - EXCERPT_BYTES);
      byte[] bytes = new byte[(int) (file.length() - from)];
      file.seek(from);
      file.readFully(bytes);
      return new String(bytes, UTF_8).lines().toList();
    }
  }

  private Path previous() {
    return path.resolveSibling(path.getFileName() + ".1");
  }
}
