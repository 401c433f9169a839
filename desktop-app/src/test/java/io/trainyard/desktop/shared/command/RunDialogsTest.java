package io.trainyard.desktop.shared.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

class RunDialogsTest {
  private final List<SteerRequest> asked = new ArrayList<>();

  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @Test
  void changesOnlyTheLearningRateWhenEpochsAreEmpty() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              RunDialogs dialogs = new RunDialogs(new Translations(Language.ENGLISH));
              dialogs.steer(null, SampleRuns.run("a", RunState.RUNNING), asked::add);
              DialogPane pane = shown();
              ((TextField) pane.getContent().lookup(".text-field")).setText("0.005");
              ((Button) pane.lookupButton(pane.getButtonTypes().get(0))).fire();
            })
        .get();

    assertThat(asked).containsExactly(new SteerRequest(0.005, null));
  }

  @Test
  void saysBesideTheFieldWhichNumberOfAdditionalEpochsIsPossible() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              RunDialogs dialogs = new RunDialogs(new Translations(Language.GERMAN));
              dialogs.continueRun(null, SampleRuns.run("a", RunState.SUCCEEDED), request -> {});
              DialogPane pane = shown();
              TextField epochs = (TextField) pane.getContent().lookup(".text-field");

              epochs.setText("0");
              assertThat(yes(pane).isDisabled()).isTrue();
              assertThat(hints(pane)).contains("Geben Sie eine ganze Zahl von 1 bis 10.000 ein.");

              epochs.setText("3");
              assertThat(yes(pane).isDisabled()).isFalse();
              pane.getScene().getWindow().hide();
            })
        .get();
  }

  @Test
  void startsInTheFirstFieldAndDeletesNothingOnEnter() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              RunDialogs dialogs = new RunDialogs(new Translations(Language.ENGLISH));
              dialogs.edit(null, SampleRuns.run("a", RunState.SUCCEEDED), request -> {});
              DialogPane pane = shown();
              assertThat(pane.getScene().getFocusOwner()).isInstanceOf(TextField.class);
              pane.getScene().getWindow().hide();

              dialogs.confirm(null, "Delete a?", "It is lost.", "Delete…", () -> {});
              pane = shown();
              assertThat(yes(pane).getText()).isEqualTo("Delete");
              assertThat(yes(pane).isDefaultButton()).isFalse();
              assertThat(pane.getScene().getFocusOwner()).isNotSameAs(yes(pane));
              pane.getScene().getWindow().hide();
            })
        .get();
  }

  @Test
  void saysWhatTagsMayContain() throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              RunDialogs dialogs = new RunDialogs(new Translations(Language.GERMAN));
              RunView run =
                  SampleRuns.run("a", RunState.SUCCEEDED, json -> json.putArray("tags").add("x"));
              dialogs.edit(null, run, request -> {});
              DialogPane pane = shown();
              pane.getContent().lookupAll(".text-field").stream()
                  .map(TextField.class::cast)
                  .filter(field -> field.getText().equals("x"))
                  .forEach(field -> field.setText("x".repeat(41)));

              yes(pane).fire();

              assertThat(hints(pane))
                  .contains("Verwenden Sie höchstens 20 Tags mit je bis zu 40 Zeichen.");
              pane.getScene().getWindow().hide();
            })
        .get();
  }

  private static Button yes(DialogPane pane) {
    return (Button) pane.lookupButton(pane.getButtonTypes().get(0));
  }

  private static List<String> hints(DialogPane pane) {
    return pane.getContent().lookupAll(".field-hint").stream()
        .map(hint -> ((Label) hint).getText())
        .toList();
  }

  private static DialogPane shown() {
    return Window.getWindows().stream()
        .map(window -> window.getScene().getRoot())
        .filter(DialogPane.class::isInstance)
        .map(DialogPane.class::cast)
        .findFirst()
        .orElseThrow();
  }
}
