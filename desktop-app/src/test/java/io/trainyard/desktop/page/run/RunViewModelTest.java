package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunViewModelTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private final FakeWindow window = new FakeWindow();
  private final RunView ended = SampleRuns.run("a", RunState.SUCCEEDED);
  private RunViewModel viewModel;

  @BeforeEach
  void open() {
    viewModel = new RunViewModel(window.context(cluster, folder));
  }

  @AfterEach
  void close() {
    viewModel.close();
    master.close();
  }

  @Test
  void loadsAgainAfterAFailureEvenIfTheRunHasNotChanged() {
    viewModel.show("a");
    cluster.setRuns(ended);
    window.tasks().doAll();
    assertThat(window.failures()).hasSize(1);

    master.on("/api/v1/runs/a", ended);
    cluster.setRuns(ended);
    window.tasks().doAll();

    assertThat(viewModel.run().get()).isEqualTo(ended);
  }

  @Test
  void ignoresAFailureToLoadTheFormerRun() {
    master.on("/api/v1/runs/b", SampleRuns.run("b", RunState.SUCCEEDED));
    viewModel.show("a");
    viewModel.show("b");
    window.tasks().doAll();

    assertThat(window.failures()).isEmpty();
  }
}
