package io.trainyard.node.worker.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.data.archive.ArchivePath;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks an untrusted zip file. It makes only folders and plain files, and so no links. */
final class ScriptZip {
  private static final int BUFFER_BYTES = 1 << 16;

  private ScriptZip() {}

  /**
   * @param checkStop throws to end the work
   */
  static void unpack(InputStream zip, Path folder, long maxBytes, Runnable checkStop)
      throws IOException {
    long left = maxBytes;
    int entries = 0;
    try (ZipInputStream in = new ZipInputStream(new BufferedInputStream(zip, BUFFER_BYTES))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path target = target(folder, entry);
        Files.createDirectories(entry.isDirectory() ? target : target.getParent());
        left -= entry.isDirectory() ? in.skip(left + 1) : write(in, target, left, checkStop);
        if (left < 0 || ++entries > ScriptLimits.MAX_ARCHIVE_ENTRIES) {
          throw new IOException(
              String.format(
                  Locale.ROOT,
                  "The archive has more than %,d MB or %,d files.",
                  maxBytes / 1_000_000,
                  ScriptLimits.MAX_ARCHIVE_ENTRIES));
        }
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "The archive has a name that this computer cannot use: " + e.getMessage(), e);
    }
  }

  private static Path target(Path folder, ZipEntry entry) throws IOException {
    // Only for its checks: it composes letters, and the script's own lists have the name as it is.
    var _ = ArchivePath.parse(entry.getName());
    Path target = folder.resolve(entry.getName().replace('\\', '/')).normalize();
    if (!target.startsWith(folder.normalize())) {
      throw new IOException(
          "The path " + Words.printable(entry.getName()) + " leads out of the archive.");
    }
    return target;
  }

  /** Stops soon after the limit. Java does not read permissions, so "#!" marks a program. */
  private static long write(InputStream in, Path file, long limit, Runnable checkStop)
      throws IOException {
    long written = 0;
    boolean program = false;
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
      for (byte[] part = in.readNBytes(BUFFER_BYTES);
          part.length > 0 && written <= limit;
          part = in.readNBytes(BUFFER_BYTES)) {
        checkStop.run();
        program |= written == 0 && part.length > 1 && part[0] == '#' && part[1] == '!';
        out.write(part);
        written += part.length;
      }
    }
    if (program) {
      file.toFile().setExecutable(true);
    }
    return written;
  }
}
