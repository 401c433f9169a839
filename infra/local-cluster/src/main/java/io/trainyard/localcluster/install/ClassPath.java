package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The class path of a child JVM. It has the same order on every machine, because a class archive
 * fits only the class path text that it was made with.
 *
 * @param folder the working folder that the process needs, because entries may be relative to it;
 *     relative entries allow an installation to be moved together with its archives
 * @param entries jars or folders
 */
public record ClassPath(Path folder, List<String> entries) {
  public ClassPath {
    entries = List.copyOf(entries);
  }

  public String text() {
    return String.join(File.pathSeparator, entries);
  }

  /**
   * The jars directly in these folders, sorted by name.
   *
   * @throws LocalClusterException if a folder cannot be read
   */
  static List<Path> jars(Path... folders) {
    return Stream.of(folders).flatMap(folder -> jarsOf(folder).stream()).toList();
  }

  private static List<Path> jarsOf(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The folder " + folder + " cannot be read; install Trainyard again.", e);
    }
  }
}
