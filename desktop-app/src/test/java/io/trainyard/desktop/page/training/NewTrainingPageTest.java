package io.trainyard.desktop.page.training;

import static io.trainyard.desktop.page.SampleOptions.stored;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleNetworks;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

class NewTrainingPageTest {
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
  void allowsANewStartAfterACancelledOne() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              Button start = start(page());
              start.fire();
              assertThat(start.isDisabled()).isTrue();

              window.tasks().tasks().listed().get(0).cancel();

              assertThat(start.isDisabled()).isFalse();
            })
        .get();
  }

  @ParameterizedTest
  @CsvSource({"1070, 700", "800, 500", "1700, 1000"})
  void comesToRestInsteadOfLayingItselfOutForEver(int width, int height) throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              Parent root = new Scene(new StackPane(page().node()), width, height).getRoot();
              for (int pulse = 0; pulse < 10; pulse++) {
                root.applyCss();
                root.layout();
              }

              assertThat(root.isNeedsLayout()).isFalse();
            })
        .get();
  }

  @Test
  void clonesTheRun() throws Exception {
    master.on("/api/v1/runs/a/clone", SampleRuns.run("b", RunState.QUEUED));

    startCloneOfA();

    assertThat(window.opened()).containsExactly("b");
  }

  @Test
  void startsANormalTrainingIfTheClonedRunWasDeleted() throws Exception {
    master
        .on("/api/v1/runs/a/clone", Problem.of(ErrorCode.RUN_NOT_FOUND, "There is no run a."))
        .on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));

    startCloneOfA();

    assertThat(window.opened()).containsExactly("c");
  }

  @Test
  void marksAnInvalidValueAndPreventsTheStart() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              TextField dropout = (TextField) find(page, "#setting-dropout");

              dropout.setText("7");
              assertThat(texts(page)).contains("Enter a number from 0 to 0.9.", "Dropout 7");
              assertThat(start(page).isDisabled()).isTrue();

              dropout.setText("0,5");
              assertThat(texts(page)).contains("against overfitting; try 0.2", "Dropout 0.5");
              assertThat(start(page).isDisabled()).isFalse();
            })
        .get();
  }

  @Test
  void namesChangedSettingsWhileTheyAreHidden() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              ComboBox<String> optimizer = optimizer(page);
              assertThat(optimizer.getValue()).isEqualTo("adam");

              optimizer.setValue("sgd");
              ((CheckBox) find(page, "#setting-mirror")).setSelected(true);
              assertThat(texts(page)).contains("Optimizer sgd · Mirror on");

              optimizer.setValue("adam");
              assertThat(texts(page)).contains("Mirror on");
            })
        .get();
  }

  @Test
  void opensAtItsTop() throws Exception {
    double position =
        WindowThread.get(() -> {
          NewTrainingPage page = page();
          ScrollPane scroll = (ScrollPane) page.node();
          scroll.setVvalue(1);
          page.onShown();
          return scroll.getVvalue();
        });

    assertThat(position).isZero();
  }

  @Test
  void remembersThatMoreSettingsWereOpen() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              PageContext context = window.context(new FakeConnection(master.client()), folder);
              ToggleButton first = toggle(new NewTrainingPage(context));
              assertThat(first.isSelected()).isFalse();

              first.fire();

              assertThat(toggle(new NewTrainingPage(context)).isSelected()).isTrue();
            })
        .get();
  }

  @Test
  void showsAndPreviewsTheNetworkOfAClonedRun() throws Exception {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              ObjectNode settings = (ObjectNode) json.put("model", "CNN").get("hyperparameters");
              settings.putArray("filters").add(8).add(24);
            });
    master.on(SampleNetworks.PATH + "CNN", SampleNetworks.plain());

    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              page.cloneOf(run);

              assertThat(((TextField) find(page, "#setting-filters")).getText()).isEqualTo("8, 24");
              assertThat(texts(page)).contains("Filters 8, 24");
              window.tasks().doAll();
              assertThat(master.body(SampleNetworks.PATH + "CNN")).contains("[8,24]");
              assertThat(texts(page)).contains("49,466 parameters");
            })
        .get();
  }

  @ParameterizedTest
  @CsvSource({
    "MODEL_NEEDS_PICTURES, 'Needs pictures, and this dataset has none.'",
    "MODEL_CLASSES, 'Needs 2 to 9 classes, and this dataset has 1.'"
  })
  void tellsWhyAModelTypeCannotLearnATable(ReasonCode code, String reason) throws Exception {
    CodedReason coded = CodedReason.of(code, 9, 1);
    storeTable(new ModelDefaultsView(ModelType.CNN, null, "It cannot.", coded));

    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              page.onShown();
              window.tasks().doAll();

              assertThat(find(page, "#model-cnn").getStyleClass()).contains("unsuitable");
              assertThat(texts(page)).contains(reason);
            })
        .get();
  }

  @Test
  void offersADatasetUnderEachOfItsNames() throws Exception {
    JsonNode datasets = Json.tree(Golden.answer(Route.DATASETS).orElseThrow());
    ((ObjectNode) datasets.get("datasets").get(0)).putArray("otherNames").add("digits");
    master.on("/api/v1/datasets", datasets);

    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              page.onShown();
              window.tasks().doAll();

              assertThat(((ComboBox<?>) find(page, "#dataset")).getItems())
                  .extracting(String::valueOf)
                  .contains("mnist", "digits");
            })
        .get();
  }

  @Test
  void opensOnTheNewestOwnDatasetUnlessAnotherWasChosen() throws Exception {
    List<JsonNode> stored = new CopyOnWriteArrayList<>();
    master.onEach("/api/v1/datasets", () -> Map.of("datasets", stored));
    master.on("/api/v1/datasets/", Problem.of(ErrorCode.NOT_FOUND, "There are no defaults."));
    NewTrainingPage page = WindowThread.get(this::page);
    stored.addAll(List.of(stored("old", 1), stored("new", 2), stored("mnist", 3)));
    assertThat(visit(page, () -> {})).isEqualTo("new");

    assertThat(visit(page, () -> page.trainOn("old"))).isEqualTo("old");
    assertThat(visit(page, () -> {})).isEqualTo("old");

    stored.add(stored("newer", 4));
    assertThat(visit(page, () -> {})).isEqualTo("newer");

    stored.add(stored("newest", 5));
    assertThat(visit(page, () -> page.trainOn("newer"))).isEqualTo("newer");
  }

  private Object visit(NewTrainingPage page, Runnable before) throws Exception {
    return WindowThread.get(() -> {
      before.run();
      page.onShown();
      window.tasks().doAll();
      page.onHidden();
      return ((ComboBox<?>) find(page, "#dataset")).getValue();
    });
  }

  private void storeTable(ModelDefaultsView defaults) throws IOException {
    JsonNode datasets = Json.tree(Golden.answer(Route.DATASETS).orElseThrow());
    ObjectNode table = (ObjectNode) datasets.get("datasets").get(0);
    table.put("kind", DatasetManifest.TABULAR_CLASSIFICATION).putArray("itemShape").add(4);
    String id = table.get("id").asText();
    var view = SampleOptions.recommending(id, defaults);
    master.on("/api/v1/datasets", datasets).on("/api/v1/datasets/" + id + "/defaults", view);
  }

  @SuppressWarnings("unchecked")
  private static ComboBox<String> optimizer(NewTrainingPage page) {
    return (ComboBox<String>) find(page, "#setting-optimizer");
  }

  private static ToggleButton toggle(NewTrainingPage page) {
    return (ToggleButton) find(page, "#more-settings");
  }

  private static Node find(NewTrainingPage page, String selector) {
    return ((ScrollPane) page.node()).getContent().lookup(selector);
  }

  private static List<String> texts(NewTrainingPage page) {
    return ((ScrollPane) page.node())
        .getContent().lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
  }

  private void startCloneOfA() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              page.cloneOf(SampleRuns.run("a", RunState.SUCCEEDED));
              start(page).fire();
              window.tasks().doAll();
            })
        .get();
  }

  private NewTrainingPage page() {
    return new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
  }

  private static Button start(NewTrainingPage page) {
    return (Button) find(page, "#start");
  }

  @Test
  void selectsAndExplainsTheRecommendedEncoderForPhotos() throws Exception {
    ModelOptions photos = SampleOptions.photos();
    master
        .on("/api/v1/datasets", Map.of("datasets", Stream.ofNullable(photos.dataset()).toList()))
        .on("/api/v1/datasets/id/defaults", SampleOptions.answering(photos))
        .on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page = page();
              page.trainOn("own");
              page.onShown();
              window.tasks().doAll();

              assertThat(((Label) find(page, "#choice")).getText())
                  .contains("encoder dinov2-small")
                  .endsWith("about 20 s the first time.");
              assertThat(((ComboBox<?>) find(page, "#setting-encoder")).getItems())
                  .extracting(String::valueOf)
                  .containsExactly("dinov2-small", "resnet18");
              assertThat(find(page, "#setting-mirror")).isNull();
              assertThat(texts(page)).noneMatch(text -> text.contains("MNIST"));

              page.trainOn("mnist");
              page.trainOn("own");
              assertThat(start(page).isDisabled()).as("until the defaults are known").isTrue();
              window.tasks().doAll();
              start(page).fire();
              window.tasks().doAll();
            })
        .get();

    assertThat(master.requests()).contains("POST /send_task/auto");
  }

  @Test
  void aFailureAboutTheDatasetBeforeDoesNotEndTheWaitForTheDefaults() throws Exception {
    master
        .on(
            "/api/v1/datasets",
            Map.of(
                "datasets",
                List.of(SampleOptions.stored("first", 1), SampleOptions.stored("second", 2))))
        .on("/api/v1/datasets/", Problem.of(ErrorCode.NOT_FOUND, "It is gone."));

    boolean waits =
        WaitForAsyncUtils.asyncFx(
                () -> {
                  NewTrainingPage page = page();
                  page.trainOn("second");
                  page.onShown();
                  window.tasks().doAll();
                  page.trainOn("first");
                  int aboutFirst = window.tasks().waiting();
                  page.trainOn("second");
                  IntStream.range(0, aboutFirst).forEach(task -> window.tasks().doOne());
                  return start(page).isDisabled();
                })
            .get();

    assertThat(waits).isTrue();
  }
}
