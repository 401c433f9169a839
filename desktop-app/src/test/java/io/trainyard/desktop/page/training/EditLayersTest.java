package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.page.DialogAnswers;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleNetworks;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** The editor of layers, opened from a card of the page. */
class EditLayersTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();
  private final AtomicReference<Object> answer = new AtomicReference<>(SampleNetworks.plain());

  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @AfterEach
  void close() throws Exception {
    // Closing its owner would make an open editor ask its question.
    WaitForAsyncUtils.asyncFx(() ->
            List.copyOf(
                    Window.getWindows()
                        .filtered(open -> open.getScene().getRoot() instanceof DialogPane))
                .forEach(Window::hide))
        .get();
    FxToolkit.cleanupStages();
    master.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Escape", "Cancel", "title bar"})
  void asksBeforeItDiscardsEditedLayers(String way) throws Exception {
    onPage(
        Language.ENGLISH,
        page -> {
          DialogPane editor = edit(page);
          Window stage = editor.getScene().getWindow();
          ((TextField) editor.lookup("#layers-text")).setText("dense 7");

          assertThat(DialogAnswers.answer("Keep editing", () -> leave(editor, way)))
              .contains("Discard the changed layers?");
          assertThat(stage.isShowing()).isTrue();
          assertThat(text(editor)).isEqualTo("dense 7");

          assertThat(DialogAnswers.answer("Discard", () -> leave(editor, way))).isNotEmpty();
          assertThat(stage.isShowing()).isFalse();

          DialogPane unchanged = edit(page);
          assertThat(text(unchanged)).isEqualTo(SampleNetworks.PLAIN);
          assertThat(DialogAnswers.answer("Discard", () -> leave(unchanged, way))).isEmpty();
        });
  }

  private static void leave(DialogPane editor, String way) {
    Window stage = editor.getScene().getWindow();
    switch (way) {
      case "Escape" -> press(editor, KeyCode.ESCAPE, false, false);
      case "Cancel" -> ((Button) editor.lookupButton(editor.getButtonTypes().get(1))).fire();
      default -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST));
    }
  }

  @Test
  void theRunGetsTheAppliedLayersInPlaceOfFilters() throws Exception {
    master.on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));
    onPage(
        Language.ENGLISH,
        page -> {
          ((TextField) find(page, "#setting-filters")).setText("8");
          DialogPane editor = edit(page);
          assertThat(texts(editor.lookup("#layer-3"))).contains("Max pooling", "8×16×16");
          assertThat(texts(editor)).contains("49,466", "about 5 minutes");

          ((TextField) editor.lookup("#layer-4").lookup(".text-field")).setText("50");
          window.tasks().doAll();
          apply(editor).fire();
          window.tasks().doAll();

          assertThat(texts(find(page, "#model-cnn"))).contains("Own layers · 49,466 parameters");
          assertThat(texts(find(page, "#model-mlp"))).contains("49,466 parameters");
          ((Button) find(page, "#start")).fire();
          window.tasks().doAll();
        });

    assertThat(master.body("/send_task/"))
        .contains("\"layers\":\"conv 8, relu, maxpool 2, dense 50\"")
        .doesNotContain("filters", "units");
  }

  @Test
  void theKeysMoveRemoveAndUndo() throws Exception {
    onPage(
        Language.ENGLISH,
        page -> {
          DialogPane editor = edit(page);

          press(editor.lookup("#layer-4"), KeyCode.UP, false, false);
          press(editor.lookup("#layer-3"), KeyCode.UP, true, false);
          assertThat(text(editor)).isEqualTo("conv 8, maxpool 2, relu, dense 24");
          press(editor.lookup("#layer-2"), KeyCode.DELETE, false, false);
          assertThat(text(editor)).isEqualTo("conv 8, relu, dense 24");
          press(editor, KeyCode.Z, false, true);
          press(editor, KeyCode.Z, false, true);
          assertThat(text(editor)).isEqualTo(SampleNetworks.PLAIN);
        });
  }

  @Test
  void replacesOneActivationOrAllOfItsKind() throws Exception {
    onPage(
        Language.ENGLISH,
        page -> {
          DialogPane editor = edit(page);
          ((TextField) editor.lookup("#layers-text")).setText("relu, dense 8, relu, dense 8, relu");

          choose(editor.lookup("#layer-3"), "Replace", "Tanh");
          choose(editor.lookup("#layer-5"), "Replace each ReLU", "Sigmoid");
          assertThat(text(editor)).isEqualTo("sigmoid, dense 8, tanh, dense 8, sigmoid");

          press(editor, KeyCode.Z, false, true);
          assertThat(text(editor)).isEqualTo("relu, dense 8, tanh, dense 8, relu");
        });
  }

  private static void choose(Node row, String menu, String item) {
    row.lookupAll(".menu-button").stream()
        .map(MenuButton.class::cast)
        .filter(button -> button.getText().equals(menu))
        .flatMap(button -> button.getItems().stream())
        .filter(entry -> entry.getText().equals(item))
        .findFirst()
        .orElseThrow()
        .fire();
  }

  @Test
  void marksALayerThatDoesNotFitInTheLanguageOfTheWindow() throws Exception {
    onPage(
        Language.GERMAN,
        page -> {
          DialogPane editor = edit(page);
          answer.set(SampleNetworks.refused(LayerFault.MUST_BE_FIRST.at(2, "whiten")));

          ((TextField) editor.lookup("#layers-text")).setText("relu, whiten");
          window.tasks().doAll();

          assertThat(texts(editor.lookup("#layer-2"))).anyMatch(it -> it.startsWith("Schicht 2"));
          assertThat(editor.lookup("#layer-1").getStyleClass()).doesNotContain("wrong");
          assertThat(apply(editor).isDisabled()).isTrue();
        });
  }

  @Test
  void aCloneOpensWithTheLayersOfItsParent() throws Exception {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json ->
                ((ObjectNode) json.put("model", "CNN").get("hyperparameters"))
                    .put("layers", "lenet-5"));
    onPage(
        Language.ENGLISH,
        page -> {
          page.cloneOf(run);

          assertThat(text(edit(page))).isEqualTo(LayerPreset.LENET_5.text());
          assertThat(texts(find(page, "#model-cnn"))).contains("lenet-5 · 49,466 parameters");
        });
  }

  private void onPage(Language language, Consumer<NewTrainingPage> test) throws Exception {
    master.onEach(SampleNetworks.PATH, answer::get);
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page =
                  new NewTrainingPage(
                      window.context(language, new FakeConnection(master.client()), folder));
              Stage stage = new Stage();
              stage.setScene(new Scene(new StackPane(page.node()), 1100, 700));
              StyleSheets.apply(stage.getScene(), Theme.DARK);
              stage.show();
              test.accept(page);
            })
        .get();
  }

  private DialogPane edit(NewTrainingPage page) {
    ((Button) find(page, "#model-cnn").lookup(".edit-layers")).fire();
    window.tasks().doAll();
    return Window.getWindows().stream()
        .map(open -> (DialogPane) open.getScene().lookup("#layer-editor"))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  private static Button apply(DialogPane editor) {
    return (Button) editor.lookupButton(editor.getButtonTypes().get(0));
  }

  private static String text(DialogPane editor) {
    return ((TextField) editor.lookup("#layers-text")).getText();
  }

  private static void press(Node target, KeyCode key, boolean alt, boolean shortcut) {
    target.fireEvent(
        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, shortcut, alt, shortcut));
  }

  private static Node find(NewTrainingPage page, String selector) {
    return page.node().lookup(selector);
  }

  private static List<String> texts(Node part) {
    return part.lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
  }
}
