package io.trainyard.desktop.shared.choice;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.task.DeclinedException;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.control.DialogPane;
import javafx.stage.Stage;
import javafx.stage.Window;

/** Asks before more than ten minutes of training. It blocks, so use it in background tasks. */
public record LongRunQuestion(PageContext context) {
  public static final Duration LONG = Duration.ofMinutes(10);

  /** A shorter way: the text of its button, and what it differs in. */
  public record Shorter(String title, String difference) {}

  public static boolean isLong(Duration time) {
    return time.compareTo(LONG) > 0;
  }

  /**
   * Returns whether the user takes the shorter way. Asks only if the time is long.
   *
   * @throws DeclinedException if the user wants neither
   */
  public boolean takesShorter(Duration time, Optional<Shorter> offer) {
    if (!isLong(time)) {
      return false;
    }
    ButtonType answer =
        CompletableFuture.supplyAsync(() -> dialog(time, offer).showAndWait(), context.tasks().ui())
            .join()
            .filter(given -> !given.getButtonData().isCancelButton())
            .orElseThrow(DeclinedException::new);
    return !ConfirmationDialogs.isYes(answer);
  }

  private Alert dialog(Duration time, Optional<Shorter> offer) {
    Translations texts = context.texts();
    Alert question =
        ConfirmationDialogs.plainQuestion(
            texts,
            texts.get("training.long", texts.formats().expected(time)),
            offer.map(Shorter::difference).orElse(texts.get("training.long.text")),
            texts.get("training.long.start"));
    offer.ifPresent(
        quick -> question.getButtonTypes().add(new ButtonType(quick.title(), ButtonData.LEFT)));
    question.getDialogPane().setId("long-run");
    DialogPane pane = question.getDialogPane();
    // Enter has just started the training, and a second one must not confirm it.
    for (ButtonType answer : pane.getButtonTypes()) {
      Button button = (Button) pane.lookupButton(answer);
      button.setDefaultButton(answer.getButtonData().isCancelButton());
      ButtonBar.setButtonUniformSize(button, false);
      if (button.isDefaultButton()) {
        question.setOnShown(event -> button.requestFocus());
      }
    }
    Window.getWindows().stream()
        .filter(Stage.class::isInstance)
        .findFirst()
        .ifPresent(question::initOwner);
    return question;
  }
}
