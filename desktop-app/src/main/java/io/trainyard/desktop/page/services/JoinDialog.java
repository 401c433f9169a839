package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.sharing.JoinException;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Takes an invitation, and stays open with the remedy if joining fails. For one use. */
final class JoinDialog {
  private static final double WIDTH = 560;

  private final PageContext context;
  private final Translations texts;
  private final LocalClusterControl local;
  private final Dialog<ButtonType> dialog = new Dialog<>();
  private final TextField invitation = new TextField();
  private final Label problem = LabelFactory.optional("danger-text");
  private final BooleanProperty busy = new SimpleBooleanProperty();

  JoinDialog(PageContext context, LocalClusterControl local) {
    this.context = context;
    this.texts = context.texts();
    this.local = local;
    invitation.setId("pasted-invitation");
    invitation.setPromptText(texts.get("computers.join.prompt"));
    invitation.setAccessibleText(texts.get("computers.invitation"));
    problem.setId("join-problem");
    VBox content =
        new VBox(12, LabelFactory.wrapped(texts.get("computers.join.text")), invitation, problem);
    Nodes.fixWidth(content, WIDTH);
    dialog.setTitle(texts.get("computers.join.title"));
    dialog.setHeaderText(dialog.getTitle());
    dialog.getDialogPane().setContent(content);
    Node join =
        Buttons.inDialog(dialog, texts.get("computers.join.yes"), ButtonData.OK_DONE, this::join);
    join.disableProperty().bind(busy.or(invitation.textProperty().isEmpty()));
    Buttons.addClose(dialog, texts.get("shell.cancel"));
  }

  void show(Window owner) {
    dialog.initOwner(owner);
    dialog.show();
    invitation.requestFocus();
  }

  private void join() {
    String pasted = invitation.getText();
    busy.set(true);
    problem.setText("");
    context
        .start(
            BackgroundTask.of(dialog.getTitle(), progress -> local.join(pasted))
                .onSuccess(this::joined)
                .onFailure(this::failed))
        .onEnd(() -> busy.set(false));
  }

  private void joined(String name) {
    dialog.close();
    boolean lends = !local.computer().isRemote();
    context.succeeded(
        texts.get("computers.joined", name),
        texts.get(lends ? "computers.joined.text" : "people.joined"));
    if (lends) {
      context.navigation().startLocal(StartIntent.HOME);
    }
  }

  private void failed(Exception failure) {
    problem.setText(remedy(texts, failure));
    if (dialog.isShowing()) {
      dialog.getDialogPane().getScene().getWindow().sizeToScene();
    } else {
      context.warn(dialog.getTitle(), problem.getText());
    }
  }

  static String remedy(Translations texts, Exception failure) {
    return failure instanceof JoinException known
        ? texts.get("computers.obstacle." + known.obstacle(), String.valueOf(known.getMessage()))
        : FailureMessage.of(texts, failure).happened();
  }
}
