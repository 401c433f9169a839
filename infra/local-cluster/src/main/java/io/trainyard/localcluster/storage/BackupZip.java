package io.trainyard.localcluster.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A backup in a ZIP file, in any order and below any folder. */
record BackupZip(ZipFile zip) implements BackupSource {
  /** Explorer writes the name of the top folder in the code page of its computer. */
  static BackupZip open(Path file) throws IOException {
    try {
      return new BackupZip(new ZipFile(file.toFile()));
    } catch (ZipException e) {
      return new BackupZip(new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1));
    }
  }

  @Override
  public List<Entry> entries() throws IOException {
    List<String> tops =
        zip.stream()
            .map(BackupZip::nameOf)
            .filter(name -> ("/" + name).endsWith("/" + Backup.MANIFEST))
            .filter(name -> !BackupSource.isClutter(name))
            .map(name -> name.substring(0, name.length() - Backup.MANIFEST.length()))
            .toList();
    if (tops.size() > 1) {
      throw new ZipException("it has several backups; unpack it, and name the folder of one");
    }
    return tops.isEmpty() ? List.of() : below(tops.get(0));
  }

  private List<Entry> below(String top) {
    return zip.stream()
        .filter(entry -> nameOf(entry).startsWith(top) && !nameOf(entry).equals(top))
        .map(entry -> entry(entry, nameOf(entry).substring(top.length())))
        .toList();
  }

  private Entry entry(ZipEntry entry, String name) {
    boolean folder = name.endsWith("/");
    return new Entry(
        folder ? name.substring(0, name.length() - 1) : name,
        folder,
        entry.getSize(),
        entry.getLastModifiedTime(),
        OptionalLong.of(entry.getCrc()),
        () -> zip.getInputStream(entry));
  }

  /** Windows PowerShell writes backslashes. */
  private static String nameOf(ZipEntry entry) {
    return entry.getName().replace('\\', '/');
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
