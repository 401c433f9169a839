package io.trainyard.desktop.control;

import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;

/** Confirmation dialogs in the user's language; JavaFX's own buttons use that of the system. */
public final class ConfirmationDialogs {
  private ConfirmationDialogs() {}

  /** Creates a question whose default answer is Cancel. {@code yes} is the other button. */
  public static Alert question(Translations texts, String title, String text, String yes) {
    Alert question = plainQuestion(texts, title, text, yes);
    preferNo(question);
    return question;
  }

  /** Creates a question about a harmless action, which Enter confirms. */
  public static Alert plainQuestion(Translations texts, String title, String text, String yes) {
    Alert question = new Alert(Alert.AlertType.CONFIRMATION, text);
    question.setTitle(title);
    question.setHeaderText(title);
    question.setGraphic(null);
    setAnswers(texts, question.getDialogPane(), yes);
    return question;
  }

  /** Shows a {@link #question} over the window of a node, and waits for the answer. */
  public static boolean ask(Node over, Translations texts, String title, String text, String yes) {
    return isConfirmed(over, question(texts, title, text, yes));
  }

  /** Shows a {@link #plainQuestion} over the window of a node, and waits for the answer. */
  public static boolean offer(
      Node over, Translations texts, String title, String text, String yes) {
    return isConfirmed(over, plainQuestion(texts, title, text, yes));
  }

  /** Shows a question over the window of a node, and waits for the answer. */
  public static boolean isConfirmed(Node over, Alert question) {
    question.initOwner(over.getScene().getWindow());
    return question.showAndWait().filter(ConfirmationDialogs::isYes).isPresent();
  }

  /** Enter and a click in a hurry must not confirm what cannot be undone. */
  public static void preferNo(Dialog<?> dialog) {
    DialogPane pane = dialog.getDialogPane();
    for (ButtonType answer : pane.getButtonTypes()) {
      Button button = (Button) pane.lookupButton(answer);
      button.setDefaultButton(!isYes(answer));
      if (isYes(answer)) {
        button.getStyleClass().add("danger");
      } else {
        dialog.setOnShown(event -> button.requestFocus());
      }
    }
  }

  /** Sets the buttons of a dialog: this one and Cancel. */
  public static void setAnswers(Translations texts, DialogPane dialog, String yes) {
    dialog
        .getButtonTypes()
        .setAll(
            new ButtonType(yes, ButtonData.OK_DONE),
            new ButtonType(texts.get("shell.cancel"), ButtonData.CANCEL_CLOSE));
  }

  public static boolean isYes(ButtonType answer) {
    return answer.getButtonData() == ButtonData.OK_DONE;
  }
}
