package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nothing moves under the pointer while a run changes its state. */
class SteadyRunPageTest {
  @TempDir Path folder;
  private final FakeWindow window = new FakeWindow();
  private final AtomicReference<RunView> run = new AtomicReference<>(in(RunState.QUEUED));
  private final TestMaster master = new TestMaster().onEach("/api/v1/runs/a", run::get);
  private final FakeConnection cluster = new FakeConnection(master.client());

  @AfterEach
  void close() {
    master.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"SUCCEEDED", "FAILED"})
  void tabsAndButtonsKeepTheirPlacesAndTheSelectionStays(RunState end) throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      try (RunPage page = new RunPage(window.context(cluster, folder), url -> {})) {
        HBox bar = new HBox(page.actions().toArray(Node[]::new));
        VBox root = new VBox(bar, page.node());
        StyleSheets.apply(new Scene(root, 1000, 700), Theme.LIGHT);
        page.showRun("a");
        window.tasks().doAll();
        List<Bounds> first = places(root, bar);
        tab(root, "#run-log").fire();

        for (RunState state : List.of(RunState.RUNNING, RunState.PAUSED, end)) {
          run.set(in(state));
          cluster.setRuns(in(state));
          window.tasks().doAll();
          assertThat(places(root, bar)).as("%s", state).isEqualTo(first);
          assertThat(tab(root, "#run-log").isSelected()).isTrue();
        }

        boolean succeeded = end == RunState.SUCCEEDED;
        assertThat(root.lookup("#run-show-result").isVisible()).isEqualTo(succeeded);
        page.showRun("a");
        assertThat(tab(root, "#run-result").isSelected()).isEqualTo(succeeded);
        assertThat(root.lookup("#run-show-result").isVisible()).isFalse();
        return page;
      }
    });
  }

  private static RunView in(RunState state) {
    return SampleRuns.run(
        "a", state, json -> json.remove(state == RunState.SUCCEEDED ? "error" : "result"));
  }

  private static ToggleButton tab(Node root, String id) {
    return (ToggleButton) root.lookup(id);
  }

  private static List<Bounds> places(VBox root, HBox bar) {
    root.applyCss();
    root.layout();
    return Stream.concat(
            bar.getChildren().stream(),
            tab(root, "#run-log").getParent().getChildrenUnmodifiable().stream())
        .map(node -> node.localToScene(node.getLayoutBounds()))
        .toList();
  }
}
