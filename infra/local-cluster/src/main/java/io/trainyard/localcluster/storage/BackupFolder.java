package io.trainyard.localcluster.storage;

import io.trainyard.contract.codec.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** An unpacked backup. Other files may lie beside it, as after "Extract here". */
record BackupFolder(Path root) implements BackupSource {
  /** Searches inner folders, because programs that unpack an archive often add a folder. */
  static BackupFolder in(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      List<Path> content =
          entries
              .filter(entry -> !BackupSource.isClutter(entry.getFileName().toString()))
              .limit(2)
              .toList();
      return content.size() == 1 && Files.isDirectory(content.get(0), LinkOption.NOFOLLOW_LINKS)
          ? in(content.get(0))
          : new BackupFolder(folder);
    }
  }

  @Override
  public List<Entry> entries() throws IOException {
    List<Entry> all = new ArrayList<>();
    if (Files.exists(root.resolve(Backup.MANIFEST))) {
      add(Backup.MANIFEST, all);
      for (String name : Backup.ROOTS) {
        if (Files.exists(root.resolve(name))) {
          add(name, all);
        }
      }
    }
    return all;
  }

  private void add(String name, List<Entry> all) throws IOException {
    Path path = root.resolve(name);
    BasicFileAttributes found =
        Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!found.isDirectory() && !found.isRegularFile()) {
      throw new ZipException(Words.printable(name) + " is neither a file nor a folder");
    }
    all.add(
        new Entry(
            name,
            found.isDirectory(),
            found.isDirectory() ? 0 : found.size(),
            found.lastModifiedTime(),
            OptionalLong.empty(),
            () -> Files.newInputStream(path)));
    if (found.isDirectory()) {
      try (Stream<Path> content = Files.list(path)) {
        for (Path child : content.toList()) {
          add(name + "/" + child.getFileName(), all);
        }
      }
    }
  }

  @Override
  public void close() {}
}
