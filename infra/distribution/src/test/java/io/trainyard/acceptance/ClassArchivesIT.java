package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program contains class archives, so that the first start is as fast as later ones. */
class ClassArchivesIT {
  private static final Path LIB = Path.of("target/trainyard/lib").toAbsolutePath();

  private final TestCluster cluster = TestCluster.shared();

  @Test
  void everyJvmUsesAnArchiveOfTheProgram() throws IOException {
    assumeTrue(
        Files.isReadable(Path.of("/proc/self/maps")),
        "skipped: this system does not list mapped files");
    JsonNode status = cluster.trainyard("status", "--json").json();
    List<String> without = new ArrayList<>();
    for (JsonNode service : status.path("services")) {
      String kind = service.path("kind").asText();
      if (!kind.equals("redis") && !mapsArchive(kind, service.path("pid").asLong())) {
        without.add(service.path("name").asText());
      }
    }
    assertThat(status.path("services")).hasSize(6);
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

  /** Java 25 logs an error if it is given the archive of Java 17. */
  @Test
  void noInstalledJavaComplainsAboutTheArchiveOfAnother() throws IOException {
    List<Path> installed;
    try (Stream<Path> folders = Files.list(Path.of(System.getProperty("java.home")).getParent())) {
      installed = folders.filter(folder -> Files.exists(folder.resolve("bin/java"))).toList();
    }

    assertThat(installed)
        .map(
            folder ->
                cluster.shell(
                    "TRAINYARD_JAVA='%s/bin/java' target/trainyard/bin/trainyard --version"
                        .formatted(folder)))
        .filteredOn(result -> !result.err().contains("needs Java 17 or later"))
        .isNotEmpty()
        .allSatisfy(
            result -> {
              assertThat(result.out()).startsWith("Trainyard ");
              assertThat(result.err()).doesNotContainIgnoringCase("archive");
            });
  }

  @Test
  void nothingIsUnpackedOrArchivedInTheHomeFolder() {
    assertThat(LIB.resolve("natives")).isNotEmptyDirectory();
    assertThat(cluster.home().resolve("cache/natives")).doesNotExist();
    assertThat(cluster.home().resolve("cache/classes")).doesNotExist();
  }

  private static boolean mapsArchive(String kind, long pid) throws IOException {
    return Files.readString(Path.of("/proc/" + pid + "/maps"))
        .contains(LIB.resolve("archive") + "/" + kind + "-");
  }
}
