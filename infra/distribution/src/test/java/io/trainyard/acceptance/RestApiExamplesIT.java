package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the examples of docs/reference/rest-api.md in curl, with the address and token of the test
 * cluster.
 */
@Tag("long")
class RestApiExamplesIT {
  private static final Pattern BLOCK = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);
  private static final Path PAGE = Path.of("../../docs/reference/rest-api.md");

  @TestFactory
  Stream<DynamicTest> documentedExamplesWork() throws IOException {
    assumeTrue(isOnPath("curl"), "skipped: there is no curl on the PATH");
    assumeTrue(
        System.getenv("TRAINYARD_MNIST_DIR") != null,
        "skipped: set TRAINYARD_MNIST_DIR to a folder with the four MNIST files");
    List<MatchResult> examples = BLOCK.matcher(Files.readString(PAGE)).results().toList();
    assertThat(examples).hasSizeGreaterThan(5);
    String functions = examples.get(0).group(1);
    return examples.stream()
        .skip(1)
        .map(example -> example.group(1))
        .map(example -> DynamicTest.dynamicTest(example.strip(), () -> run(functions + example)));
  }

  private static void run(String script) throws IOException {
    TestCluster cluster = TestCluster.shared();
    String adapted =
        script
            .replace("http://127.0.0.1:5000", cluster.master().toString())
            .replace("$HOME/.trainyard", cluster.home().toString());
    ShellCommand.Result result = cluster.shell("set -e\n" + adapted);
    cancelActiveRuns(cluster);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    assertThat(result.out()).isNotBlank();
  }

  /** An example waits for the runs that later ones need. The others would only delay those. */
  private static void cancelActiveRuns(TestCluster cluster) {
    activeRuns(cluster).forEach(cluster::cancel);
    await().until(() -> activeRuns(cluster).isEmpty());
  }

  private static List<String> activeRuns(TestCluster cluster) {
    List<String> ids = new ArrayList<>();
    for (JsonNode run : cluster.getJson("/api/v1/runs?limit=500").path("runs")) {
      if (!run.has("endedAt")) {
        ids.add(run.path("runId").asText());
      }
    }
    return ids;
  }

  private static boolean isOnPath(String program) {
    return Stream.of(System.getenv("PATH").split(java.io.File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }
}
