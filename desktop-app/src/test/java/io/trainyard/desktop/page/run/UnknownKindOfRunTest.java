package io.trainyard.desktop.page.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.page.runs.RunsPage;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** The list and the page show a run in the words of a newer master. */
@SuppressWarnings("NullAway.Init") // The page and its stage are made on the JavaFX thread.
class UnknownKindOfRunTest {
  /** A run of a kind and in a state that no version has. */
  private static final String SCRIPT =
      """
      {"runId": "s-1", "state": "HIBERNATING", "reason": "It sleeps.", "model": "SCRIPT",
       "since": "2026-11-23T20:00:00Z", "submittedAt": "2026-11-23T20:00:00Z",
       "endedAt": "2026-11-23T20:30:00Z",
       "archived": false, "priority": 0, "attempt": 1, "losses": 0, "tags": [], "attempts": [],
       "script": {"file": "train.py"}, "hyperparameters": {"beams": 4},
       "result": {"metrics": {"BLEU": 0.41}}}
      """;

  private final TestMaster master =
      new TestMaster()
          .on("/api/v1/runs/s-1", SCRIPT.getBytes(UTF_8))
          .on("/api/v1/runs/s-1/metrics", ExampleRun.metrics())
          .on("/api/v1/runs/s-1/logs", ExampleRun.logs());
  private final FakeConnection cluster = new FakeConnection(master.client());
  private final TaskRunner tasks = new TaskRunner(new UiThread());
  private PageContext context;
  private Stage stage;
  private Page page;
  @TempDir Path folder;

  @BeforeEach
  void connect() throws Exception {
    FxToolkit.registerPrimaryStage();
    FakeWindow window = new FakeWindow();
    context =
        new PageContext(
            cluster,
            window,
            tasks,
            new Translations(Language.ENGLISH),
            DesktopSettingsStore.open(folder.resolve("desktop.json"), tasks),
            new ActiveTheme(Theme.DARK),
            window,
            window,
            Clock.systemUTC());
    var script = master.client().runs().find("s-1");
    WaitForAsyncUtils.asyncFx(() -> cluster.setRuns(script)).get();
  }

  @AfterEach
  void close() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              page.close();
              stage.hide();
            })
        .get();
    context.preferences().close();
    tasks.close();
    master.close();
  }

  @Test
  void theListHasItsKindStateAndFigures() throws Exception {
    show(() -> new RunsPage(context));

    awaitTexts("script-s-1", "SCRIPT", "HIBERNATING", "metrics.BLEU 0.41");
    assertThat(texts()).doesNotContain("MLP", "0.001");
  }

  @Test
  void itsPageOpensWithAllThatWasSent() throws Exception {
    show(
        () -> {
          RunPage ofRun = new RunPage(context, address -> {});
          ofRun.showRun("s-1");
          return ofRun;
        });

    awaitTexts("SCRIPT", "file train.py", "beams 4", "metrics.BLEU 0.41");
    assertThat(
            WaitForAsyncUtils.asyncFx(() -> page.node().lookup("#run-training").isDisabled()).get())
        .isTrue();
  }

  private void show(Callable<Page> create) throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              page = create.call();
              stage = new Stage();
              // A narrower list would hide columns.
              ((Region) page.node()).setPrefSize(1_800, 716);
              stage.setScene(new Scene(new Pane(page.node()), 1_072, 716));
              stage.show();
              page.onShown();
              return stage;
            })
        .get();
  }

  private void awaitTexts(String... expected) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(texts()).contains(expected));
  }

  private List<String> texts() throws Exception {
    return WaitForAsyncUtils.asyncFx(
            () ->
                page.node().lookupAll("*").stream()
                    .filter(Labeled.class::isInstance)
                    .map(node -> ((Labeled) node).getText())
                    .toList())
        .get();
  }
}
