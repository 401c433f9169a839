package io.trainyard.desktop.control;

import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.TextInputDialog;

/** Asks for one line of text. */
public final class NameDialog {
  private NameDialog() {}

  /** Returns nothing if the user cancels. A blank text is never valid. */
  public static Optional<String> ask(
      Node owner, Translations texts, String title, String text, Predicate<String> valid) {
    TextInputDialog dialog = new TextInputDialog(text);
    dialog.initOwner(owner.getScene().getWindow());
    dialog.setTitle(title);
    dialog.setHeaderText(null);
    dialog.setGraphic(null);
    dialog.setContentText(title);
    dialog.getEditor().setAccessibleText(title);
    ConfirmationDialogs.setAnswers(texts, dialog.getDialogPane(), texts.get("change.apply"));
    dialog
        .getDialogPane()
        .lookupButton(dialog.getDialogPane().getButtonTypes().get(0))
        .disableProperty()
        .bind(
            dialog
                .getEditor()
                .textProperty()
                .map(now -> now.isBlank() || !valid.test(now.strip())));
    return dialog.showAndWait().map(String::strip);
  }
}
