package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelUseViewTest {
  @TempDir Path folder;
  private final FakeWindow window = new FakeWindow();
  private final List<ModelView> models = new CopyOnWriteArrayList<>();

  @Test
  void removesALabelAndSaysWhenTheModelIsGone() throws Exception {
    WindowThread.start();
    RunView run = SampleRuns.run("a", RunState.SUCCEEDED);
    models.add(FakeModelApi.model(run.runId(), ModelType.CNN, 0.9, "production"));
    try (TestMaster master = new TestMaster()) {
      master
          .onEach("/api/v1/models", () -> ModelList.of(models))
          .on("/api/v1/models/a/labels", models.get(0));

      List<String> words =
          WindowThread.get(() -> {
            ModelUseView view =
                new ModelUseView(
                    window.context(new FakeConnection(master.client()), folder),
                    chooser -> null,
                    () -> {});
            view.show(run);
            window.tasks().doAll();
            models.clear();
            view.getContent().lookupAll(".button").stream()
                .filter(node -> "Remove label production".equals(node.getAccessibleText()))
                .forEach(node -> ((Button) node).fire());
            window.tasks().doAll();
            return view.getContent().lookupAll(".label").stream()
                .map(label -> ((Label) label).getText())
                .toList();
          });

      assertThat(master.requests()).contains("DELETE /api/v1/models/a/labels/production");
      assertThat(words).contains("The model was deleted.").doesNotContain("production");
      assertThat(window.failures()).isEmpty();
    }
  }
}
