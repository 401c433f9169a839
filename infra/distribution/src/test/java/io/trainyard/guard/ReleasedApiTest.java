package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Scripts that use a released version also work with this one: its commands, routes and settings
 * still exist. {@code -Drecorded.write=VERSION} records the current state.
 */
class ReleasedApiTest {
  private static final Path ROOT = RepositoryTest.root();
  private static final Path RELEASED =
      ROOT.resolve("infra/distribution/src/test/resources/released");
  private static final String SCRIPTS = "scripts.txt";

  /** Fails if the version is already recorded, because recorded versions must not change. */
  @BeforeAll
  static void recordNewVersion() throws IOException {
    String version = System.getProperty("recorded.write");
    if (version != null) {
      Path folder = Files.createDirectory(RELEASED.resolve(version));
      Files.write(folder.resolve(SCRIPTS), ScriptApi.current(ROOT));
    }
  }

  @Test
  void releasedCommandsRoutesAndSettingsStillExist() throws IOException {
    Set<String> current = ScriptApi.current(ROOT);
    try (Stream<Path> versions = Files.list(RELEASED)) {
      List<Path> all = versions.toList();
      assertThat(all).isNotEmpty();
      for (Path version : all) {
        assertThat(Files.readAllLines(version.resolve(SCRIPTS)))
            .hasSizeGreaterThan(100)
            .filteredOn(line -> !current.contains(line))
            .as("missing, although version %s has it", version.getFileName())
            .isEmpty();
      }
    }
  }
}
