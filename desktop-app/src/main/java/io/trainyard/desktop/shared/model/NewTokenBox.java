package io.trainyard.desktop.shared.model;

import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows the secret of a token that was just created; takes no space until then. */
final class NewTokenBox extends VBox {
  private static final int REQUEST_ROWS = 6;

  private final Translations texts;
  private @Nullable String tokenId;

  NewTokenBox(Translations texts) {
    this.texts = texts;
    getStyleClass().addAll("note-box", "warning");
    Nodes.showWhile(this, Bindings.isNotEmpty(getChildren()));
  }

  void show(NewToken created) {
    tokenId = created.token().id();
    getChildren()
        .setAll(
            LabelFactory.wrapped(
                texts.get("models.token.once", created.token().name()), "note-text"),
            copyable(new TextField(created.secret()), texts.get("models.token.secret")));
  }

  /** Adds a command that asks a model, if the token is still shown. */
  void showRequest(NewToken created, String model, String command) {
    if (created.token().id().equals(tokenId)) {
      TextArea lines = new TextArea(command);
      lines.setWrapText(true);
      lines.setPrefRowCount(REQUEST_ROWS);
      getChildren()
          .addAll(
              LabelFactory.wrapped(texts.get("models.token.use", model), "note-text"),
              copyable(lines, texts.get("models.token.request")));
    }
  }

  /** Hides the secret if it is that of this token. */
  void forget(TokenView token) {
    if (token.id().equals(tokenId)) {
      tokenId = null;
      getChildren().clear();
    }
  }

  private Node copyable(TextInputControl field, String name) {
    field.setEditable(false);
    field.setAccessibleText(name);
    field.getStyleClass().add("mono");
    HBox.setHgrow(field, Priority.ALWAYS);
    Button copy = Buttons.of(texts.get("models.token.copy"), () -> {});
    copy.setOnAction(event -> {
      ClipboardText.copy(field.getText());
      copy.setText(texts.get("models.token.copied"));
    });
    copy.setAccessibleHelp(name);
    return LabelFactory.line(8, field, copy);
  }
}
