package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Has pyarrow, DuckDB, Polars and pandas write tables. Without them, the test is skipped, or fails
 * if TRAINYARD_TEST_REQUIRE_WEIGHTS is set.
 */
public final class WrittenTables {
  private static final String SCRIPT = "../../infra/benchmarks/table_files.py";

  private WrittenTables() {}

  /** Returns the files and folders of tables that a function of the script writes. */
  public static List<Path> write(String kind, Path parent)
      throws IOException, InterruptedException {
    Map<String, String> settings = System.getenv();
    String cache =
        settings.getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    String python =
        settings.getOrDefault(
            "TRAINYARD_TEST_PYTHON", cache + "/trainyard/pytorch-benchmark/bin/python");
    boolean required = settings.containsKey("TRAINYARD_TEST_REQUIRE_WEIGHTS");
    String needs = "needs " + python + " with the packages that infra/benchmarks/check installs";
    assumeTrue(required || Files.isExecutable(Path.of(python)), needs);

    Path folder = Files.createDirectory(parent.resolve(kind));
    Process process =
        new ProcessBuilder(python, SCRIPT, kind, folder.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeTrue(required || !output.contains("ModuleNotFoundError"), needs);
    assertThat(process.waitFor()).as(output).isZero();
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> !file.endsWith("expected.json")).sorted().toList();
    }
  }
}
