package io.trainyard.localcluster.install;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The {@code java} executable that runs this process. Child processes use the same one. */
public final class CurrentJava {
  /** Our libraries load native code and use sun.misc.Unsafe. Java would warn of both. */
  public static final List<String> FLAGS =
      List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

  private CurrentJava() {}

  public static Path path() {
    return in(Path.of(System.getProperty("java.home"), "bin"));
  }

  static Path in(Path bin) {
    Path windows = bin.resolve("java.exe");
    return Files.exists(windows) ? windows : bin.resolve("java");
  }
}
