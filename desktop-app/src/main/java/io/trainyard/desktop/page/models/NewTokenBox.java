package io.trainyard.desktop.page.models;

import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.net.URI;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows the secret of a token that was just created; takes no space until then. */
final class NewTokenBox extends VBox {
  private final Translations texts;
  private @Nullable String tokenId;

  NewTokenBox(Translations texts) {
    this.texts = texts;
    getStyleClass().addAll("note-box", "warning");
    visibleProperty().bind(Bindings.isNotEmpty(getChildren()));
    managedProperty().bind(visibleProperty());
  }

  void show(NewToken created, URI address) {
    tokenId = created.token().id();
    getChildren()
        .setAll(
            LabelFactory.wrapped(
                texts.get("models.token.once", created.token().name()), "note-text"),
            copyable(created.secret(), texts.get("models.token.secret")),
            LabelFactory.wrapped(texts.get("models.token.use"), "note-text"),
            copyable(address.toString(), texts.get("models.token.address")));
  }

  /** Hides the secret if it is that of this token. */
  void forget(TokenView token) {
    if (token.id().equals(tokenId)) {
      getChildren().clear();
    }
  }

  private Node copyable(String text, String name) {
    TextField field = new TextField(text);
    field.setEditable(false);
    field.setAccessibleText(name);
    field.getStyleClass().add("mono");
    HBox.setHgrow(field, Priority.ALWAYS);
    Button copy = Buttons.of(texts.get("models.token.copy"), () -> {});
    copy.setOnAction(
        event -> {
          ClipboardText.copy(text);
          copy.setText(texts.get("models.token.copied"));
        });
    copy.setAccessibleHelp(name);
    return LabelFactory.line(8, field, copy);
  }
}
