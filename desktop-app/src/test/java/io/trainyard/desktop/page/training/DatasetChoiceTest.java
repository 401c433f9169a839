package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetChoiceTest {
  @Test
  void anEarlierVersionGetsItsOwnDefaults(@TempDir Path folder) throws Exception {
    WindowThread.start();
    FakeWindow window = new FakeWindow();
    try (TestMaster master = new TestMaster()) {
      master
          .on(
              "/api/v1/datasets",
              Map.of("datasets", List.of(), "earlierVersions", Map.of("v1", "own@1")))
          .on(
              "/api/v1/datasets/own",
              ((ObjectNode) SampleOptions.stored("own", 1)).put("id", "v1"));

      WindowThread.get(() -> {
        NewTrainingPage page =
            new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
        page.trainOn("own@1");
        page.onShown();
        window.tasks().doAll();
        return page;
      });

      assertThat(master.requests()).contains("GET /api/v1/datasets/v1/defaults");
    }
  }

  @Test
  void mnistGetsTheMastersDefaultsBeforeItIsStored(@TempDir Path folder) throws Exception {
    WindowThread.start();
    FakeWindow window = new FakeWindow();
    List<ModelDefaultsView> models =
        ModelType.mostAccurateFirst().stream()
            .map(type ->
                new ModelDefaultsView(
                    type, Hyperparameters.defaultsOf(type).withLearningRate(0.003), null, null))
            .toList();
    try (TestMaster master = new TestMaster()) {
      master
          .on("/api/v1/datasets", Map.of("datasets", List.of()))
          .on(
              "/api/v1/datasets/mnist/defaults",
              SampleOptions.defaults("mnist", models, SampleOptions.longTraining()));
      List<String> fields =
          WindowThread.get(() -> {
            NewTrainingPage page =
                new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
            page.onShown();
            window.tasks().doAll();
            Node root = ((ScrollPane) page.node()).getContent();
            return root.lookupAll(".text-field").stream()
                .map(field -> ((TextField) field).getText())
                .toList();
          });
      assertThat(fields).contains("0.003");
    }
  }

  @Test
  void saysThatTheDefaultsCouldNotBeLoaded(@TempDir Path folder) throws Exception {
    WindowThread.start();
    FakeWindow window = new FakeWindow();
    try (TestMaster master = new TestMaster()) {
      master
          .on("/api/v1/datasets", Map.of("datasets", List.of(SampleOptions.stored("own", 1))))
          .on("/api/v1/datasets/", Problem.of(ErrorCode.NOT_FOUND, "It is gone."));
      List<String> notices =
          WindowThread.get(() -> {
            PageContext context = window.context(new FakeConnection(master.client()), folder);
            DatasetChoice choice =
                new DatasetChoice(context, new NewTrainingViewModel(context.texts()), () -> {});
            choice.load();
            window.tasks().doAll();
            return Stream.of("own", "mnist")
                .map(name -> {
                  choice.select(name);
                  window.tasks().doAll();
                  choice.showFacts();
                  return ((Label) choice.reason()).getText();
                })
                .toList();
          });
      assertThat(notices.get(0)).contains("could not be loaded");
      assertThat(notices.get(1)).isEmpty();
    }
  }
}
