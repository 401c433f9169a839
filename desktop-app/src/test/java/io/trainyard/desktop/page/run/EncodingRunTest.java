package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SamplePhotos;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The page of a run before its first iteration. */
class EncodingRunTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();

  @ParameterizedTest
  @EnumSource(Language.class)
  void showsItemsInPlaceOfTheChartsUntilTheTrainingBegins(Language language) throws Exception {
    WindowThread.start();
    RunView encoding =
        running(
            RunProgress.ofOneWorker("a", 1, RunProgress.Phase.LOADING, 0, 5, 0, 0, null, null)
                .withEncoding(new EncodingProgress(30, 120, 9L)));
    RunView training =
        running(
            RunProgress.ofOneWorker("a", 1, RunProgress.Phase.TRAINING, 1, 5, 1, 9, null, null));
    AtomicReference<RunView> run = new AtomicReference<>(encoding);
    try (TestMaster master = new TestMaster()) {
      master
          .onEach("/api/v1/runs/a", () -> Objects.requireNonNull(run.get()))
          .on("/api/v1/runs/a/", Problem.of(ErrorCode.NOT_FOUND, "There is nothing yet."))
          .on("/api/v1/datasets/id", SampleOptions.stored("id", 0))
          .on("/api/v1/datasets/id/samples", SamplePhotos.of("a", "b"));
      FakeConnection cluster = new FakeConnection(master.client());
      cluster.setRuns(encoding);
      WindowThread.get(() -> {
        RunPage page = new RunPage(window.context(language, cluster, folder), address -> {});
        StackPane root = new StackPane(page.node());
        StyleSheets.apply(new Scene(root, 1022 - 208, 640 - 84), Theme.LIGHT);
        page.showRun("a");
        window.tasks().doAll();
        root.applyCss();
        root.layout();
        assertThat(root.lookupAll("#run-items .image-view")).hasSize(20);
        assertThat(root.lookup("#run-items").isVisible()).isTrue();
        assertThat(root.lookup(".run-columns").getParent().isVisible()).isFalse();

        run.set(training);
        cluster.setRuns(training);
        window.tasks().doAll();
        assertThat(root.lookup("#run-items").isVisible()).isFalse();
        assertThat(root.lookup(".run-columns").getParent().isVisible()).isTrue();
        page.close();
        return page;
      });
    }
  }

  private static RunView running(RunProgress progress) {
    return SampleRuns.run(
        "a",
        RunState.RUNNING,
        run -> run.put("datasetId", "id").putPOJO("progress", progress).remove("result"));
  }
}
