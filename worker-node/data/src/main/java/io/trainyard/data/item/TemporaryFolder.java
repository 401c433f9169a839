package io.trainyard.data.item;

import io.trainyard.system.file.PatientFiles;
import java.io.File;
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
    long free = freeBytes();
    if (free - bytes < reserveBytes) {
      throw new IOException("only " + free / 1_000_000 + " MB are free on the disk of " + folder);
    }
    Path name = Files.createTempFile(folder, "chunks-", ".tmp");
    try {
      return File.separatorChar == '\\' ? new DeletedOnClose(name) : withoutName(name);
    } catch (IOException e) {
      PatientFiles.delete(name);
      throw e;
    }
  }

  public long freeBytes() throws IOException {
    return Files.getFileStore(Files.createDirectories(folder)).getUsableSpace();
  }

  private static RandomAccessFile withoutName(Path name) throws IOException {
    RandomAccessFile file = new RandomAccessFile(name.toFile(), "rw");
    try {
      PatientFiles.delete(name);
      return file;
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** Windows deletes no open file, so each new one deletes those of killed processes. */
  static final class DeletedOnClose extends RandomAccessFile {
    private final Path name;

    DeletedOnClose(Path name) throws IOException {
      super(name.toFile(), "rw");
      this.name = name;
      try (var all = Files.newDirectoryStream(name.resolveSibling("."), "chunks-*.tmp")) {
        all.forEach(other -> other.toFile().delete());
      }
    }

    @Override
    public void close() throws IOException {
      super.close();
      PatientFiles.delete(name);
    }
  }
}
