package io.trainyard.localcluster.install;

import java.nio.file.Files;
import java.nio.file.Path;

/** The {@code java} executable that runs this process. Child processes use the same one. */
public final class CurrentJava {
  private CurrentJava() {}

  public static Path path() {
    Path bin = Path.of(System.getProperty("java.home"), "bin");
    Path windows = bin.resolve("java.exe");
    return Files.exists(windows) ? windows : bin.resolve("java");
  }
}
