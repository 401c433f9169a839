package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareViewModelTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private final FakeWindow window = new FakeWindow();
  private CompareViewModel viewModel;

  @BeforeEach
  void open() {
    List<RunView> runs =
        Stream.of("a", "b", "c").map(id -> SampleRuns.run(id, RunState.SUCCEEDED)).toList();
    for (RunView run : runs) {
      String path = "/api/v1/runs/" + run.runId();
      master.on(path, run).on(path + "/series", SampleRuns.NO_SERIES);
    }
    cluster.setRuns(runs.toArray(RunView[]::new));
    viewModel = new CompareViewModel(window.context(cluster, folder));
    viewModel.setTableVisible(true);
    viewModel.show(List.of("a", "b"));
  }

  @AfterEach
  void close() {
    viewModel.close();
    master.close();
  }

  @Test
  void includesARunThatIsAddedDuringAComparison() {
    viewModel.add("c");
    window.tasks().doAll();

    Comparison comparison = Objects.requireNonNull(viewModel.comparison().get());
    assertThat(comparison.outcomes()).extracting(Outcome::runId).containsExactly("a", "b", "c");
  }

  @Test
  void comparesScriptsWithoutAskingForTheirCurves() {
    cluster.setRuns(
        SampleScripts.run("s", RunState.FAILED), SampleScripts.run("t", RunState.FAILED));
    viewModel.show(List.of("s", "t"));
    window.tasks().doAll();

    Comparison comparison = Objects.requireNonNull(viewModel.comparison().get());
    assertThat(comparison.outcomes()).extracting(Outcome::runId).containsExactly("s", "t");
  }

  @Test
  void comparesNothingWhileTheTableIsHidden() {
    window.tasks().doAll();
    viewModel.setTableVisible(false);
    viewModel.add("c");
    window.tasks().doAll();

    assertThat(viewModel.comparison().get()).isNull();
    assertThat(viewModel.runs().get()).extracting(ComparedRun::colour).containsExactly(0, 1, 2);
  }

  @Test
  void saysThatTheLayersCouldNotBeLoaded() {
    master.on("/api/v1/runs/a/network", new byte[] {'{'});
    window.tasks().doAll();

    assertThat(window.failures()).containsExactly("Compare the layers");
  }

  @Test
  void clearsTheComparisonWhenFewerThanTwoRunsAreLeft() {
    viewModel.remove(List.of("b"));
    window.tasks().doAll();

    assertThat(viewModel.comparison().get()).isNull();
  }
}
