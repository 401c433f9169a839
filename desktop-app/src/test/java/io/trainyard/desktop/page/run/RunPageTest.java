package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.ChartFrame;
import io.trainyard.desktop.chart.ChartLine;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.live.RunFeedFactory;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** Tests the page against an HTTP server with fixed responses. */
class RunPageTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final TestMaster master =
      new TestMaster()
          .on("/api/v1/runs/" + ExampleRun.ID, ExampleRun.run(RunState.SUCCEEDED))
          .on("/api/v1/runs/" + ExampleRun.ID + "/metrics", ExampleRun.metrics())
          .on("/api/v1/runs/" + ExampleRun.ID + "/logs", ExampleRun.logs())
          .on(
              "/api/v1/runs/" + ExampleRun.ID + "/network",
              Golden.answer(Route.RUN_NETWORK).orElseThrow())
          .on("/api/v1/models", ModelList.of(List.of()));
  private final List<String> opened = new ArrayList<>();
  private final List<UserNotifications.Action> offered = new ArrayList<>();
  private PageContext context;
  private RunPage page;
  private TaskRunner taskRunner;

  @TempDir Path folder;

  @BeforeEach
  void show() throws Exception {
    FxToolkit.registerPrimaryStage();
    UiThread ui = new UiThread();
    taskRunner = new TaskRunner(ui);
    context = desktop(ui);
    page =
        onWindow(() ->
            new RunPage(
                context,
                opened::add,
                (chooser, owner) -> folder.resolve(chooser.getInitialFileName()).toFile()));
    onWindow(() -> {
      Stage stage = new Stage();
      Scene scene = new Scene((Parent) page.node(), 1_072, 716);
      scene.getStylesheets().add(sheet());
      stage.setScene(scene);
      stage.show();
      page.onShown();
      page.showRun(ExampleRun.ID);
      return stage;
    });
  }

  @AfterEach
  void close() throws Exception {
    onWindow(() -> {
      page.close();
      page.node().getScene().getWindow().hide();
      return page;
    });
    // Waits for a write of desktop.json, which would race with the deletion of the folder.
    context.preferences().close();
    taskRunner.close();
    master.close();
  }

  @Test
  void showsChartsAndKeyFiguresOfARun() throws Exception {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          assertThat(texts()).contains("Expected accuracy", "3 m 10 s", "1 worker lost");
          assertThat(texts()).contains("worker-2 lost → attempt 2");
          assertThat(frame().curves().get(0).main().size()).isGreaterThan(200);
        });
    assertThat(onWindow(() -> page.title().getValue())).isEqualTo("fashion-cnn-7");
  }

  @Test
  void theLossCurveEndsAtTheKeyFigure() throws Exception {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          assertThat(texts()).contains("3 m 10 s", "Expected accuracy");
          ChartLine curve = frame().curves().get(0).main();
          assertThat(curve.x()).endsWith(2_580);
          assertThat(texts())
              .containsSequence(
                  "Training loss", context.texts().formats().loss(curve.y()[curve.size() - 1]));
        });
  }

  @Test
  void aRunThatSucceededOffersNoRetryAndOneWayToTryIt() throws Exception {
    await().atMost(LIMIT).until(() -> texts().contains("3 m 10 s"));

    assertThat(onWindow(() -> retry().isVisible())).isFalse();
    assertThat(
            onWindow(() ->
                page.node().lookupAll("*").stream()
                    .filter(ButtonBase.class::isInstance)
                    .map(node -> ((ButtonBase) node).getText())
                    .toList()))
        .containsOnlyOnce("Try it")
        .doesNotContain("Try");
  }

  @Test
  void retriesAFailedRunOnceAndOpensTheNewOne() throws Exception {
    master.on("/api/v1/runs/broken/retry", ExampleRun.run(RunState.QUEUED));
    showFailedRun();

    assertThat(onWindow(() -> retry().isVisible())).isTrue();
    WaitForAsyncUtils.asyncFx(() -> List.of(retry(), retry()).forEach(Button::fire)).get();

    await().atMost(LIMIT).until(() -> opened.contains(ExampleRun.ID));
    assertThat(master.requests()).containsOnlyOnce("POST /api/v1/runs/broken/retry");
  }

  @Test
  void showsThatASettingHasNoEffect() throws Exception {
    var choice =
        ModelChoice.of(List.of(SettingNote.IDLE_KEEP.reason(), SettingNote.IDLE_ADAMW.reason()));
    master.on(
        "/api/v1/runs/idle",
        SampleRuns.run("idle", RunState.QUEUED, run -> run.putPOJO("choice", choice)));

    WaitForAsyncUtils.asyncFx(() -> page.showRun("idle")).get();

    Label notes = onWindow(() -> (Label) page.node().lookup("#setting-notes"));
    String lines = choice.reason().replace(" Warning", "\nWarning");
    await().atMost(LIMIT).until(() -> onWindow(notes::getText).equals(lines));
  }

  private Button retry() {
    return page.actions().stream()
        .flatMap(place -> place.lookupAll("Button").stream())
        .map(Button.class::cast)
        .filter(button -> button.getText().equals("Retry"))
        .findFirst()
        .orElseThrow();
  }

  private void showFailedRun() throws Exception {
    String path = "/api/v1/runs/broken";
    master
        .on(
            path,
            SampleRuns.run(
                "broken", RunState.FAILED, run -> run.put("reason", "it broke").remove("result")))
        .on(path + "/metrics", ExampleRun.metrics())
        .on(path + "/logs", ExampleRun.logs());

    showRun("broken");
    await().atMost(LIMIT).until(() -> texts().contains("It broke."));
  }

  @Test
  void saysWhyARunHasFailedUntilAnotherIsShown() throws Exception {
    showFailedRun();

    showRun(ExampleRun.ID);
    assertThat(onWindow(() -> page.node().lookup(".note-box").getParent().isVisible())).isFalse();
  }

  private void showRun(String id) throws Exception {
    onWindow(() -> {
      page.showRun(id);
      return page;
    });
  }

  @Test
  void restoresTheChartOptions() throws Exception {
    boolean before = onWindow(() -> logarithm(page).isSelected());
    assertThat(before).isFalse();
    boolean after =
        onWindow(() -> {
          logarithm(page).fire();
          page.onHidden();
          RunPage next = new RunPage(context, opened::add);
          new Scene((Parent) next.node()).getRoot().applyCss(); // Fills its scroll panes.
          boolean selected = logarithm(next).isSelected();
          next.close();
          return selected;
        });

    assertThat(after).isTrue();
  }

  private static ToggleButton logarithm(RunPage page) {
    return page.node().lookupAll(".tool").stream()
        .filter(ToggleButton.class::isInstance)
        .map(ToggleButton.class::cast)
        .filter(button -> button.getText().equals("Logarithmic"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void savesTheReportInTheChosenFileAndOpensIt() throws Exception {
    byte[] html = "<!doctype html><h1>Größe</h1>".getBytes(StandardCharsets.UTF_8);
    master.on("/api/v1/runs/" + ExampleRun.ID + "/report", html);
    await().atMost(LIMIT).until(() -> texts().contains("3 m 10 s"));

    onWindow(() -> {
      ((Button)
              ((ScrollPane) page.node().lookup("ModelUseView")).getContent().lookup("#run-report"))
          .fire();
      return page;
    });

    String saved = context.texts().get("run.export.done");
    await().atMost(LIMIT).until(() -> onWindow(() -> opened.contains(saved)));
    assertThat(folder.resolve("fashion-cnn-7.html")).hasBinaryContent(html);
    offered.get(0).run().run();
    assertThat(opened).endsWith(folder.resolve("fashion-cnn-7.html").toUri().toString());
  }

  @Test
  void exportsMetricsAsCsv() throws Exception {
    Path file = folder.resolve("run.csv");

    List<String> lines =
        Files.readAllLines(RunFiles.writeCsv(master.client().runs(), ExampleRun.ID, file));

    assertThat(lines.get(0)).isEqualTo("figure,attempt,iteration,at,value");
    assertThat(lines).hasSize(1 + 258 + 6 + 6 + 258);
    assertThat(lines.get(1)).startsWith("training_loss,1,10,2026-11-24T14:24:57.700Z,");
  }

  @Test
  void keepsTheFileIfMetricsCannotBeRead() throws Exception {
    Path file = Files.writeString(folder.resolve("run.csv"), "before");

    assertThatThrownBy(() -> RunFiles.writeCsv(master.client().runs(), "unknown", file))
        .isInstanceOf(TrainyardException.class);

    assertThat(file).hasContent("before");
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }

  private ChartFrame frame() throws Exception {
    ChartFrame chartFrame = onWindow(() -> ((LiveChart) page.node().lookup(".chart-pane")).frame());
    return Objects.requireNonNull(chartFrame);
  }

  private List<String> texts() throws Exception {
    return onWindow(() ->
        page.node().lookupAll(".label").stream()
            .filter(Label.class::isInstance)
            .map(node -> ((Label) node).getText())
            .toList());
  }

  private static String sheet() {
    String dark = "/io/trainyard/desktop/theme/dark.css";
    return Objects.requireNonNull(RunPageTest.class.getResource(dark)).toExternalForm();
  }

  private PageContext desktop(UiThread ui) {
    FakeConnection cluster = new FakeConnection(master.client());
    Window window = new Window();
    return new PageContext(
        cluster,
        new RunFeedFactory(cluster::client, ui, Clock.systemUTC()),
        taskRunner,
        new Translations(Language.ENGLISH),
        DesktopSettingsStore.open(folder.resolve("desktop.json"), taskRunner),
        new ActiveTheme(Theme.DARK),
        window,
        window,
        Clock.systemUTC(),
        FakeWindow.computer(folder));
  }

  private static <T> T onWindow(Callable<T> work) throws Exception {
    return WaitForAsyncUtils.asyncFx(work).get();
  }

  /** Records opened pages and notifications. */
  private final class Window implements Navigation, UserNotifications {
    @Override
    public void changeLocal(LocalChange change) {
      throw new AssertionError("the page of a run changes nothing on this computer");
    }

    @Override
    public void addData(List<Path> files) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void open(PageName name) {
      opened.add(name.name());
    }

    @Override
    public void openRun(String runId) {
      opened.add(runId);
    }

    @Override
    public void openSearch(String searchId) {
      opened.add("search " + searchId);
    }

    @Override
    public void compare(List<String> runIds) {
      opened.addAll(runIds);
    }

    @Override
    public void startLocal(StartIntent intent) {
      opened.add("start");
    }

    @Override
    public void trainOn(String dataset) {
      opened.add("train on " + dataset);
    }

    @Override
    public void cloneWithEdits(RunView run) {
      opened.add("clone of " + run.runId());
    }

    @Override
    public void show(Notification notification) {
      offered.addAll(notification.actions());
      opened.add(notification.title());
    }

    @Override
    public void failed(String what, Exception failure) {
      throw new AssertionError(what, failure);
    }
  }
}
