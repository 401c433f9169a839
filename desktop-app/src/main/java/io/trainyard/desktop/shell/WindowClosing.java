package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.LocalUse;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Translations;
import javafx.event.EventHandler;
import javafx.scene.control.Alert;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;

/**
 * Asks before the window closes while what it has started is training. {@link
 * LocalClusterControl#leave} then carries out the answer.
 */
final class WindowClosing implements EventHandler<WindowEvent> {
  private final Stage stage;
  private final ApplicationSession session;
  private boolean deciding;

  WindowClosing(Stage stage, ApplicationSession session) {
    this.stage = stage;
    this.session = session;
  }

  @Override
  public void handle(WindowEvent request) {
    request.consume();
    if (deciding) {
      return;
    }
    deciding = true;
    Translations texts = new Translations(ApplicationSession.language(session.preferences().get()));
    session
        .tasks()
        .start(
            BackgroundTask.of(texts.get("shell.closing"), progress -> session.localCluster().use())
                .onSuccess(use -> decide(texts, use))
                .onFailure(failure -> decide(texts, LocalUse.UNKNOWN)))
        .onEnd(() -> deciding = false);
  }

  private void decide(Translations texts, LocalUse use) {
    switch (use) {
      case TRAINING -> ask(texts, texts.get("shell.closing.training"));
      case MOVING -> ask(texts, texts.get("shell.closing.moving"));
      case UNKNOWN -> ask(texts, texts.get("shell.closing.unknown"));
      case NOT_OURS, IDLE, SERVING -> stage.close();
    }
  }

  private void ask(Translations texts, String title) {
    ButtonType keep = new ButtonType(texts.get("shell.closing.keep"), ButtonData.YES);
    ButtonType stop = new ButtonType(texts.get("shell.closing.stop"), ButtonData.NO);
    ButtonType cancel = new ButtonType(texts.get("shell.cancel"), ButtonData.CANCEL_CLOSE);
    Alert question =
        new Alert(Alert.AlertType.NONE, texts.get("shell.closing.text"), keep, stop, cancel);
    question.setTitle("Trainyard");
    question.setHeaderText(title);
    question.initOwner(stage);
    question
        .showAndWait()
        .filter(answer -> !answer.equals(cancel))
        .ifPresent(
            answer -> {
              session.localCluster().stopOnLeaving(answer.equals(stop));
              stage.close();
            });
  }
}
