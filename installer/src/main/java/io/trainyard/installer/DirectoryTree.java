package io.trainyard.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

final class DirectoryTree {
  private DirectoryTree() {}

  /** Merges a folder into another one, but leaves out these names at every level. */
  static void copy(Path from, Path to, Set<String> without) throws IOException {
    for (Path file : list(from)) {
      Path inside = from.relativize(file);
      if (Stream.iterate(inside, p -> p != null, Path::getParent)
          .anyMatch(p -> without.contains(p.getFileName().toString()))) {
        continue;
      }
      Path destination = to.resolve(inside.toString());
      if (Files.isDirectory(file)) {
        Files.createDirectories(destination);
      } else {
        Files.copy(
            file,
            destination,
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      for (Path file : list(folder).stream().sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /**
   * Sets the same modification time for all files. Class archives identify their jars by it, and it
   * makes packages reproducible.
   */
  static void setModifiedTime(Path folder, FileTime age) throws IOException {
    for (Path file : list(folder)) {
      Files.setLastModifiedTime(file, age);
    }
  }

  /** The folder itself and everything in it, in the same order on every machine. */
  static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.sorted().toList();
    }
  }
}
