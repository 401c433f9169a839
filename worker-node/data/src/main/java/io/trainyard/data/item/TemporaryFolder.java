package io.trainyard.data.item;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates files in a folder and removes their names at once, so the operating system frees their
 * space even if the process is killed. Thread-safe.
 *
 * @param reserveBytes space that must stay free for other users of the disk
 */
public record TemporaryFolder(Path folder, long reserveBytes) implements TemporaryFiles {
  @Override
  public RandomAccessFile create(long bytes) throws IOException {
    Files.createDirectories(folder);
    long free = Files.getFileStore(folder).getUsableSpace();
    if (free - bytes < reserveBytes) {
      throw new IOException("only " + free / 1_000_000 + " MB are free on the disk of " + folder);
    }
    Path name = Files.createTempFile(folder, "chunks-", ".tmp");
    RandomAccessFile file = null;
    try {
      file = new RandomAccessFile(name.toFile(), "rw");
      Files.delete(name);
      return file;
    } catch (IOException e) {
      if (file != null) {
        file.close();
      }
      Files.deleteIfExists(name);
      throw e;
    }
  }
}
