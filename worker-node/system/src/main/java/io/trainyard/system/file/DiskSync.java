package io.trainyard.system.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Waits until changes are on the disk, so that they survive a power cut. */
public final class DiskSync {
  private DiskSync() {}

  /** Syncs the content of a file. Only Windows needs the right to write for that. */
  public static void file(Path file) throws IOException {
    force(file, OwnerOnly.isPosix(file) ? StandardOpenOption.READ : StandardOpenOption.WRITE);
  }

  /** Syncs the names in a folder. Windows cannot open a folder, and does not need this. */
  public static void folder(Path folder) throws IOException {
    if (OwnerOnly.isPosix(folder)) {
      force(folder, StandardOpenOption.READ);
    }
  }

  private static void force(Path path, StandardOpenOption access) throws IOException {
    try (FileChannel channel = FileChannel.open(path, access)) {
      channel.force(true);
    }
  }
}
