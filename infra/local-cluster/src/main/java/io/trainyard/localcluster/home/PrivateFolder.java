package io.trainyard.localcluster.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Folders that only their owner can open. */
public final class PrivateFolder {
  private PrivateFolder() {}

  /** Creates the folder if it is missing. */
  public static void create(Path folder) throws IOException {
    Files.createDirectories(folder);
    protect(folder);
  }

  /** Closes an existing folder to all other users. */
  public static void protect(Path folder) throws IOException {
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
  }
}
