package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaveModelMenuTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();
  private final FakeModelApi api = new FakeModelApi();

  @Test
  void savesEachFormatUnderTheNameOfTheModel() throws Exception {
    saveAll(SampleRuns.run("a", RunState.SUCCEEDED, run -> run.put("name", "trash-mlp-1")));

    assertThat(api.requests)
        .satisfiesExactly(
            first -> assertThat(first).contains(" ONNX ").endsWith("trash-mlp-1-onnx.zip"),
            second -> assertThat(second).contains(" DL4J ").endsWith("trash-mlp-1.zip"));
    assertThat(window.notifications()).extracting(Notification::kind).containsOnly(Kind.SUCCESS);
  }

  @Test
  void aForecastHasNoOnnxFormAndWarnsOfItsHistory() throws Exception {
    Estimate forecast =
        new Estimate(
            "error",
            2,
            1,
            3,
            5,
            28,
            null,
            null,
            new ForecastSpan(14, "day", "week", 2, null),
            null,
            null,
            null,
            null,
            null,
            null,
            null);

    saveAll(
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            run -> run.withObject("/result").putPOJO("estimate", forecast)));

    assertThat(api.requests).singleElement().asString().contains(" DL4J ");
    assertThat(window.notifications()).extracting(Notification::kind).containsExactly(Kind.WARNING);
  }

  private void saveAll(RunView run) throws Exception {
    WindowThread.start();
    try (TestMaster master = new TestMaster()) {
      WindowThread.get(() -> {
        SaveModelMenu menu =
            new SaveModelMenu(
                window.context(new FakeConnection(master.client()), folder),
                api,
                chooser -> folder.resolve(chooser.getInitialFileName()).toFile());
        menu.show(run);
        menu.getItems().filtered(item -> item.isVisible()).forEach(item -> item.fire());
        window.tasks().doAll();
        return menu;
      });
    }
  }

  @Test
  void createsSafeFileNames() {
    assertThat(ModelFormat.DL4J.fileName("../a b/ü")).isEqualTo("a-b-ü.zip");
    assertThat(ModelFormat.ONNX.fileName("?")).isEqualTo("model-onnx.zip");
  }
}
