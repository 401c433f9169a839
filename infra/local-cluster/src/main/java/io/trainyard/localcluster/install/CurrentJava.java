package io.trainyard.localcluster.install;

import java.nio.file.Files;
import java.nio.file.Path;

/** The {@code java} executable that runs this process. Child processes use the same one. */
public final class CurrentJava {
  private CurrentJava() {}

  public static Path path() {
    return in(Path.of(System.getProperty("java.home"), "bin"));
  }

  static Path in(Path bin) {
    Path windows = bin.resolve("java.exe");
    return Files.exists(windows) ? windows : bin.resolve("java");
  }
}
