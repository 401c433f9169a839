package io.trainyard.localcluster.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The files of a backup: as it was written, unpacked, or packed again by another program. */
sealed interface BackupSource extends Closeable permits BackupFolder, BackupZip {
  /** What Finder and Explorer add to folders and archives. */
  Pattern CLUTTER =
      Pattern.compile(
          "(.*/)?(__MACOSX(/.*)?|\\._[^/]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini)",
          Pattern.CASE_INSENSITIVE);

  /**
   * A file or a folder.
   *
   * @param name its path from the folder of the manifest, with slashes
   * @param crc empty if the source has none
   */
  record Entry(
      String name, boolean folder, long bytes, FileTime time, OptionalLong crc, Content content) {}

  interface Content {
    InputStream open() throws IOException;
  }

  /** Takes a ZIP file, a folder, or the manifest in a folder. */
  static BackupSource open(Path path) throws IOException {
    if (path.endsWith(Backup.MANIFEST) && Files.isRegularFile(path)) {
      return new BackupFolder(path.toRealPath().resolve("..").normalize());
    }
    return Files.isDirectory(path) ? BackupFolder.in(path.toRealPath()) : BackupZip.open(path);
  }

  static boolean isClutter(String name) {
    return CLUTTER.matcher(name).matches();
  }

  /** Returns all entries, including the manifest; none if the manifest is missing. */
  List<Entry> entries() throws IOException;
}
