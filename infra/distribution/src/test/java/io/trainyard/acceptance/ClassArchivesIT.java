package io.trainyard.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The program contains class archives, so that the first start is as fast as later ones. */
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class ClassArchivesIT {
  private static final Path LIB = Path.of("target/trainyard/lib").toAbsolutePath();

  private final TestCluster cluster = TestCluster.shared();

  @ParameterizedTest
  @MethodSource(Mode.TESTED)
  void everyJvmUsesAnArchiveOfTheProgram(Mode mode) throws IOException {
    assumeTrue(
        Files.isReadable(Path.of("/proc/self/maps")),
        "skipped: this system does not list mapped files");
    String prefix = mode == Mode.EMBEDDED ? "embedded_" : "";
    JsonNode status = mode.shared().trainyard("status", "--json").json();
    List<String> without = new ArrayList<>();
    for (JsonNode service : status.path("services")) {
      String kind = service.path("kind").asText();
      if (!kind.equals("redis") && !mapsArchive(prefix + kind, service.path("pid").asLong())) {
        without.add(service.path("name").asText());
      }
    }
    if (mode == Mode.CLUSTER) {
      assertThat(status.path("services")).hasSize(6);
    }
    assertThat(status.path("services").findValuesAsText("kind")).contains("master", "worker");
    assertThat(without).isEmpty();
    assertThat(LIB.resolve("archive/command.jsa")).exists();
  }

  @Test
  void aCommandTakesTheClassesOfItsRequestFromAnArchive(@TempDir Path folder) throws IOException {
    Path loaded = folder.resolve("classes.log");

    ShellCommand.Result runs =
        cluster.shell(
            "_JAVA_OPTIONS=-Xlog:class+load:file="
                + loaded
                + " target/trainyard/bin/trainyard runs");

    assertThat(runs.exitCode()).as(runs.err()).isZero();
    assertThat(Files.readAllLines(loaded))
        .filteredOn(line -> line.contains(" io.trainyard.client.RunsClient source:"))
        .singleElement()
        .asString()
        .contains("shared objects file");
  }

  @Test
  void theArchiveOfTheCommandLineContainsTheClassesOfATraining() throws IOException {
    // An archive has the names of its classes as plain text.
    byte[] archive = Files.readAllBytes(LIB.resolve("archive/command.jsa"));

    assertThat(
            new String(archive, ISO_8859_1)
                .contains("io/trainyard/cli/train/SubmitAndFollow$Progress"))
        .isTrue();
  }

  @ParameterizedTest
  @MethodSource(Mode.TESTED)
  void nothingIsUnpackedInTheHomeFolder(Mode mode) {
    assertThat(LIB.resolve("natives")).isNotEmptyDirectory();
    assertThat(mode.shared().home().resolve("cache/natives")).doesNotExist();
  }

  private static boolean mapsArchive(String kind, long pid) throws IOException {
    return Files.readString(Path.of("/proc/" + pid + "/maps"))
        .contains(LIB.resolve("archive") + "/" + kind + "-");
  }
}
