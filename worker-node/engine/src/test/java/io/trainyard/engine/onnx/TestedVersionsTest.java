package io.trainyard.engine.onnx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ai.onnxruntime.OrtEnvironment;
import io.trainyard.contract.codec.Json;
import io.trainyard.engine.encoder.PublishedWeights;
import io.trainyard.engine.export.SharedJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The versions that exports name are those with which the other tests run their programs. */
class TestedVersionsTest {
  private static final Set<String> PART_OF_PYTHON = Set.of("math", "re", "sys", "wave", "zlib");

  @Test
  void theLibrariesForJavaAreOnTheClassPath() {
    assertThat(OrtEnvironment.getEnvironment().getVersion()).isEqualTo(TestedVersions.ONNX_RUNTIME);
    for (String library : List.of(TestedVersions.TOKENIZERS, TestedVersions.DJL_API)) {
      String jar = library.replaceFirst(".*:(.*):(.*)", "$1-$2.jar");
      assertThat(SharedJvm.classPath(Pattern.compile("djl"))).contains(jar);
    }
  }

  @Test
  @Tag("long")
  void thePackagesForPythonAreInstalled(@TempDir Path folder) throws Exception {
    List<String> freeze = List.of(PublishedWeights.exportPython(), "-m", "pip", "freeze");

    assertThat(new String(ExampleRuns.run(folder, freeze), UTF_8).lines())
        .containsAll(TestedVersions.PIP);
  }

  @Test
  @Tag("long")
  void thePackagesForJavaScriptAreInstalled() throws IOException {
    for (String named : TestedVersions.NPM) {
      String name = named.substring(0, named.lastIndexOf('@'));
      Path file = PublishedWeights.nodeModules().resolve(name).resolve("package.json");

      assertThat(name + "@" + Json.tree(Files.readAllBytes(file)).path("version").asText())
          .isEqualTo(named);
    }
  }

  /** Checks the first lines of the programs of an unpacked export. */
  static void assertEveryImportHasAVersion(Path folder) throws IOException {
    String python = Files.readString(folder.resolve("classify.py"));
    assertThat(
            found("(?m)^(?:import|from) (\\w+)", python)
                .filter(module -> !PART_OF_PYTHON.contains(module))
                .map(module -> module.equals("PIL") ? "pillow" : module))
        .hasSameElementsAs(found(" (\\S+)==\\d", firstLine(python)).toList());
    String script = Files.readString(folder.resolve("classify.mjs"));
    assertThat(found("(?m)^import .* from \"(?!node:)(.+)\"", script))
        .hasSameElementsAs(found(" (\\S+)@\\d", firstLine(script)).toList());
    assertThat(firstLine(Files.readString(folder.resolve("Classify.java"))))
        .contains("onnxruntime:" + TestedVersions.ONNX_RUNTIME);
  }

  private static Stream<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElseThrow();
  }
}
