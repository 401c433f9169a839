package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.compose.ComposeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Nodes in containers are started by a script, which must have the same flags as the nodes of a
 * local cluster.
 */
class ContainerFlagsTest {
  private final NodeJvmTuning tuning = new NodeJvmTuning(Set.of());
  private final String script = script();

  @Test
  void theScriptHasEveryFlagOfMasterAndWorker() {
    Path natives = Path.of("$natives");

    assertThat(tuning.workerFlags(natives, new ThreadLimit(3)))
        .contains("-Xmx" + (640 + 28) + "m")
        .allMatch(flag -> flag.startsWith("-Xmx") || isInScript(flag));
    assertThat(script).contains("heap=$((640 + 28 * ");
    assertThat(tuning.masterFlags(natives)).allMatch(this::isInScript);
  }

  @Test
  void aLargerHeapForThreadsHoldsNoLargerDatasets() {
    assertThat(script).contains("TRAINYARD_WORKER_HELD_BYTES:-" + NodeJvmTuning.HELD_BYTES + "}");
  }

  @Test
  void theScriptSetsTheVariablesOfNativeLibraries() {
    tuning.environment().forEach((name, value) -> assertThat(script).contains(name + "=" + value));
    assertThat(script)
        .contains(
            "OPENBLAS_CORETYPE=SkylakeX", "-XX:UseAVX=3", "avx512bw avx512dq avx512cd avx512vl");
  }

  @Test
  void theScriptHasTheFlagsForArm() {
    assertThat(new NodeJvmTuning(Set.of("sve")).masterFlags(Path.of("$natives")))
        .allMatch(this::isInScript);
  }

  private boolean isInScript(String flag) {
    return script.contains(" " + flag) || script.contains("(" + flag);
  }

  private static String script() {
    Path file = ComposeFolder.find(Map.of(), Path.of("own")).folder().resolve("node/node.sh");
    try {
      return Files.readString(file).replace("\"$natives\"", "$natives");
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
