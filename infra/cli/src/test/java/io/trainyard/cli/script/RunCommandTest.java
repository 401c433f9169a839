package io.trainyard.cli.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.localcluster.script.Git;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCommandTest {
  @Test
  void withoutACommandItPointsToRuns() {
    try (CommandTestCluster cluster = new CommandTestCluster()) {
      assertThat(cluster.run("run")).isEqualTo(2);
      assertThat(cluster.err()).contains("`trainyard run -- python train.py`", "`trainyard runs`");
    }
  }

  @Test
  void aConsoleGetsWholeCharacters() throws IOException {
    StringWriter console = new StringWriter();
    try (DecodedOutput output = new DecodedOutput(console)) {
      for (byte next : "50%|█🏃".getBytes(StandardCharsets.UTF_8)) {
        output.write(next);
        output.flush();
      }
    }

    assertThat(console).hasToString("50%|█🏃");
  }

  @Test
  void theCommitTellsOfChangedFiles(@TempDir Path folder) throws Exception {
    assertThat(Git.commit(folder)).isEmpty();
    Path file = Files.writeString(folder.resolve("train.py"), "1");
    for (String step :
        List.of(
            "init",
            "add .",
            "-c user.name=a -c user.email=a@b -c commit.gpgsign=false commit -m a")) {
      Process git =
          new ProcessBuilder(("git " + step).split(" ")).directory(folder.toFile()).start();
      assertThat(git.waitFor()).isZero();
    }
    String commit = Git.commit(folder).orElseThrow();

    Files.writeString(file, "22");

    assertThat(commit).matches("[0-9a-f]{40,64}");
    assertThat(Git.commit(folder)).contains(commit + "-dirty");
  }
}
