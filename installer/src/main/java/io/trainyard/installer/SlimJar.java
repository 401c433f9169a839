package io.trainyard.installer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Removes the native code of other platforms and debug symbols from a jar. Stores large libraries
 * uncompressed, because the package compresses them better: to half the size. The installer for
 * Windows does not.
 */
record SlimJar(Path jar, NativePlatform platform) {
  private static final long LARGE_BYTES = 8_000_000;

  /** Rewrites the jar if that changes anything. */
  void rewrite() throws IOException {
    Path slim = jar.resolveSibling(jar.getFileName() + ".slim");
    try (ZipFile source = new ZipFile(jar.toFile())) {
      List<? extends ZipEntry> entries = Collections.list(source.entries());
      if (entries.stream().noneMatch(e -> isLarge(e) || platform.isUseless(e.getName()))) {
        return;
      }
      try (OutputStream file = Files.newOutputStream(slim);
          ZipOutputStream destination = new ZipOutputStream(file)) {
        for (ZipEntry entry : entries) {
          if (!platform.isUseless(entry.getName())) {
            copy(source, entry, destination);
          }
        }
      }
    }
    Files.move(slim, jar, StandardCopyOption.REPLACE_EXISTING);
  }

  private void copy(ZipFile source, ZipEntry entry, ZipOutputStream destination)
      throws IOException {
    ZipEntry copy = new ZipEntry(entry.getName());
    copy.setTime(entry.getTime());
    if (isLarge(entry)) {
      copy.setMethod(ZipEntry.STORED);
      copy.setSize(entry.getSize());
      copy.setCrc(entry.getCrc());
    }
    destination.putNextEntry(copy);
    try (var in = source.getInputStream(entry)) {
      in.transferTo(destination);
    }
    destination.closeEntry();
  }

  private boolean isLarge(ZipEntry entry) {
    return platform.system() != NativePlatform.Os.WINDOWS
        && entry.getSize() > LARGE_BYTES
        && NativePlatform.isNative(entry.getName());
  }
}
