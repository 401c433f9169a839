package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The datasets and models that a released version has exported give the answers that they gave
 * there. {@code -Drecorded.write=VERSION} records those of this version.
 */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class RecordedModelsIT {
  private static final Path RECORDED = Path.of("src/test/resources/recorded").toAbsolutePath();

  /** The ids of the runs of each export that a home has imported. */
  private static final Map<Import, List<String>> IMPORTED = new HashMap<>();

  private final TestCluster cluster = TestCluster.shared();

  private record Import(Path home, String version) {}

  static List<String> versions() throws IOException {
    try (Stream<Path> folders = Files.list(RECORDED)) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write(@TempDir Path scratch) throws IOException {
    String version = System.getProperty("recorded.write");
    new ModelRecorder(cluster, version, scratch).writeTo(RECORDED.resolve(version));
  }

  static List<Arguments> versionsInEachMode() throws IOException {
    return versions().stream()
        .flatMap(version -> Mode.tested().stream().map(mode -> Arguments.of(version, mode)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("versionsInEachMode")
  void givesTheRecordedAnswersEstimatesAndDatasets(String version, Mode mode) throws IOException {
    importRuns(mode.shared(), version);

    assertThat(RecordedAnswer.readAll(RECORDED.resolve(version).resolve(ModelRecorder.ANSWERS)))
        .isNotEmpty()
        .flatMap(answer -> answer.differences(mode.shared()))
        .isEmpty();
  }

  /** This reads all items, the groups and the networks. */
  @ParameterizedTest
  @MethodSource("versions")
  void continuesEachRecordedRun(String version) {
    for (String run : importRuns(cluster, version)) {
      // An export has only the network of the model.
      String kept = cluster.getJson("/api/v1/runs/" + run).at("/hyperparameters/keep").asText();
      ShellCommand.Result continued =
          kept.equals("best")
              ? cluster.trainyard("continue", run, "--epochs", "1", "--from", "best")
              : cluster.trainyard("continue", run, "--epochs", "1");

      assertThat(continued.exitCode()).as("%s%s", continued.out(), continued.err()).isZero();
    }
  }

  private static List<String> importRuns(TestCluster cluster, String version) {
    return IMPORTED.computeIfAbsent(
        new Import(cluster.home(), version), _ -> importExport(cluster, version));
  }

  private static List<String> importExport(TestCluster cluster, String version) {
    Path export = RECORDED.resolve(version).resolve(ModelRecorder.EXPORT);
    ShellCommand.Result imported = cluster.trainyard("import", export.toString(), "--json");
    assertThat(imported.exitCode()).as("%s%s", imported.out(), imported.err()).isZero();
    JsonNode runs = imported.json().required("runs");
    assertThat(runs).isNotEmpty();
    return runs.findValuesAsText("runId");
  }
}
