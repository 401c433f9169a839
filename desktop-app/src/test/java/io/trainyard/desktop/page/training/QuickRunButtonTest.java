package io.trainyard.desktop.page.training;

import static io.trainyard.desktop.page.SampleOptions.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

class QuickRunButtonTest {
  @TempDir Path folder;
  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();

  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void offersAQuickRunBesideALongDefaultUntilASettingIsChanged() throws Exception {
    master
        .on("/api/v1/datasets", Map.of("datasets", List.of(stored("own", 1))))
        .on(
            "/api/v1/datasets/own/defaults",
            new DatasetDefaultsView("own", List.of(), SampleOptions.longTraining()))
        .on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));

    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page =
                  new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
              page.trainOn("own");
              page.onShown();
              window.tasks().doAll();
              Button quick = (Button) find(page, "#quick-run");
              Label choice = (Label) find(page, "#choice");
              CheckBox mirror = (CheckBox) find(page, "#setting-mirror");
              assertThat(choice.getText()).contains("about 5 minutes", "mirrors the pictures");
              assertThat(find(page, "#setting-filters")).isNull();

              mirror.setSelected(false);
              assertThat(quick.isVisible()).isFalse();
              assertThat(choice.getText()).isEmpty();

              mirror.setSelected(true);
              assertThat(quick.isVisible()).isTrue();
              quick.fire();
              window.tasks().doAll();
            })
        .get();

    assertThat(master.body("/send_task/"))
        .contains("\"epochs\":2", "convnet-small")
        .doesNotContain("mirror", "learningRate", "batchSize");
  }

  private static Node find(NewTrainingPage page, String selector) {
    return ((ScrollPane) page.node()).getContent().lookup(selector);
  }
}
