package io.trainyard.localcluster.install;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;

/** The Redis that the build brings. */
public final class BuiltRedis {
  private BuiltRedis() {}

  /** Skips the test if the build has warned that it could not download it. */
  public static void assumeDownloaded() {
    assumeFalse(
        Files.exists(Path.of("../services/redis/target/conda/missing.txt")),
        "skipped: the build could not download Valkey");
  }
}
