package io.trainyard.desktop.shared.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCommandExecutorTest {
  @TempDir Path folder;

  @Test
  void anErrorNamesTheRunThatItConcerns() {
    FakeWindow window = new FakeWindow();
    try (TestMaster master = new TestMaster()) {
      master.on("/api/v1/runs/a/pause", run("a", "first"));
      master.on("/api/v1/runs/b/pause", Problem.of(ErrorCode.ILLEGAL_TRANSITION, "It has ended."));
      FakeConnection cluster = new FakeConnection(master.client());

      new RunCommandExecutor(window.context(cluster, folder))
          .execute(RunCommand.PAUSE, List.of(run("a", "first"), run("b", "second")), null);
      window.tasks().doAll();
    }

    assertThat(window.failures()).containsExactly("Pause (second)");
  }

  private static RunView run(String id, String name) {
    return SampleRuns.run(id, RunState.RUNNING, run -> run.put("name", name));
  }
}
