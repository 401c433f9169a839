package io.trainyard.node.worker.script;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Locks on single bytes of files, by which the workers of a computer agree. */
final class FileLocks {
  private FileLocks() {}

  static FileChannel open(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return FileChannel.open(file, CREATE, READ, WRITE);
  }

  /** Returns null if another holds it. */
  static @Nullable FileLock tryLock(FileChannel file, int position, boolean shared)
      throws IOException {
    try {
      return file.tryLock(position, 1, shared);
    } catch (OverlappingFileLockException inThisProcess) {
      return null;
    }
  }
}
