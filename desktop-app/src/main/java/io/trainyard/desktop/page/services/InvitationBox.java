package io.trainyard.desktop.page.services;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.sharing.Invitation;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** The invitation for the next computer, and what to do with it. */
final class InvitationBox extends VBox {
  private final Translations texts;
  private final TextField text = new TextField();
  private final Label network = LabelFactory.wrapped("", "caption");

  InvitationBox(Translations texts) {
    super(8);
    this.texts = texts;
    text.setEditable(false);
    text.setId("invitation");
    text.setAccessibleText(texts.get("computers.invitation"));
    text.getStyleClass().add("mono");
    Nodes.fillWidth(text);
    Button copy =
        Buttons.of(
            Material2OutlinedAL.CONTENT_COPY,
            texts.get("computers.invitation.copy"),
            () -> ClipboardText.copy(text.getText()));
    getChildren()
        .addAll(
            LabelFactory.wrapped(texts.get("computers.invitation.steps"), "medium"),
            LabelFactory.line(8, text, copy),
            network);
    hide();
  }

  void show(Invitation invitation) {
    text.setText(invitation.text());
    ClipboardText.copy(text.getText());
    String port = Integer.toString(invitation.gateway().port());
    String several =
        invitation.gateway().hosts().size() > 1
            ? " " + texts.get("computers.invitation.addresses")
            : "";
    network.setText(texts.get("computers.invitation.network", port) + several);
    Nodes.setShown(this, true);
  }

  void hide() {
    Nodes.setShown(this, false);
  }
}
