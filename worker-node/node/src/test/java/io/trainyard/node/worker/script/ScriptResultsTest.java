package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptResultsTest {
  @Test
  void newAndChangedFilesAreKeptUpToTheLimitAndTheRestIsNamed(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("same.py"), "");
    Files.writeString(folder.resolve("changed.txt"), "");
    ScriptResults results = new ScriptResults(folder, Optional.of(folder.resolve("data")));
    Files.writeString(folder.resolve("changed.txt"), "new");
    for (String name : List.of("data", "__pycache__", "a")) {
      Files.writeString(Files.createDirectory(folder.resolve(name)).resolve("zz"), "");
    }
    for (int i = 1; i < ScriptLimits.MAX_FILES; i++) {
      Files.writeString(folder.resolve("a").resolve("step" + i), "");
    }
    List<String> kept = new ArrayList<>();
    List<String> said = new ArrayList<>();

    results.collect((name, file) -> kept.add(name), said::add);

    assertThat(kept).hasSize(ScriptLimits.MAX_FILES).startsWith("changed.txt", "a/step1");
    assertThat(said).containsExactly("Not sent back, because a run keeps at most 200 files: a/zz");
  }
}
