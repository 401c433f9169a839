package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunCodeTest {
  private static RunCode code(@Nullable String commit, @Nullable String folder, String... changes) {
    ScriptJob job =
        folder == null ? null : new ScriptJob(folder.repeat(64), null, 0, null, null, null, null);
    return new RunCode(
        new ScriptSpec(List.of("train.py"), null, commit, job, null), List.of(changes));
  }

  @Test
  void neverCallsTheCodeOfTwoCommitsEqual() {
    assertThat(code("aaaaaaa", null).verdict(code("bbbbbbb", null))).containsExactly("otherCommit");
  }

  @Test
  void comparesTheChangesOfOneCommit() {
    RunCode changed = code("aaaaaaa-dirty", null, "+lr = 1");

    assertThat(changed.verdict(code("aaaaaaa", null))).containsExactly("otherChanges");
    assertThat(changed.verdict(changed)).containsExactly("sameChanges");
    assertThat(code("aaaaaaa", null).verdict(code("aaaaaaa-dirty", null)))
        .containsExactly("unknownChanges");
  }

  @Test
  void comparesTheFoldersOfQueuedRunsWithoutGit() {
    assertThat(code(null, "a").verdict(code(null, "a"))).containsExactly("sameFolder");
    assertThat(code(null, "a").verdict(code(null, "b"))).containsExactly("otherFolder", "noGit");
  }
}
