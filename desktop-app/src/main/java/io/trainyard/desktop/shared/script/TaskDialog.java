package io.trainyard.desktop.shared.script;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** A form that stays open until its request has succeeded. Closing it cancels the request. */
final class TaskDialog extends Dialog<ButtonType> {
  private static final double WIDTH = 620;

  private final PageContext context;
  private final VBox fields = new VBox(12);
  private final Label progress = LabelFactory.optional("muted");
  private final Label failure = LabelFactory.optional("field-hint", "wrong");
  private final BooleanProperty busy = new SimpleBooleanProperty();
  private @Nullable RunningTask running;

  TaskDialog(PageContext context, @Nullable Window over, String title) {
    this.context = context;
    if (over != null) {
      initOwner(over);
      getDialogPane().getStylesheets().setAll(over.getScene().getStylesheets());
    }
    setTitle(title);
    setHeaderText(title);
    failure.setId("dialog-failure");
    fields.disableProperty().bind(busy);
    VBox content = new VBox(12, fields, progress, failure);
    content.setMinHeight(Region.USE_PREF_SIZE);
    getDialogPane().setContent(content);
    Nodes.fixWidth(getDialogPane(), WIDTH);
    Buttons.addClose(this, context.texts().get("shell.cancel"));
    // A dialog does not grow by itself when a text appears.
    getDialogPane().getScene().addPostLayoutPulseListener(this::fitContent);
    setOnHidden(_ -> Optional.ofNullable(running).ifPresent(RunningTask::cancel));
  }

  private void fitContent() {
    if (getDialogPane().prefHeight(getDialogPane().getPrefWidth())
        > getDialogPane().getScene().getHeight() + 1) {
      getDialogPane().getScene().getWindow().sizeToScene();
    }
  }

  void add(Node... parts) {
    fields.getChildren().addAll(parts);
  }

  /** Adds a button that leaves the dialog open. */
  ButtonBase button(String key, ButtonData role, ObservableBooleanValue ready, Runnable action) {
    ButtonBase button = Buttons.inDialog(this, context.texts().get(key), role, action);
    button.setId(key.replace('.', '-'));
    button.disableProperty().bind(busy.or(Bindings.not(ready)));
    ButtonBar.setButtonUniformSize(button, false);
    return button;
  }

  Window window() {
    return getDialogPane().getScene().getWindow();
  }

  <T> void submit(BlockingWork<T> work, Consumer<T> then) {
    failure.setText("");
    busy.set(true);
    running =
        context.start(
            BackgroundTask.unlisted(getTitle(), work)
                .onSuccess(answer -> {
                  running = null;
                  close();
                  then.accept(answer);
                })
                .onFailure(e -> failure.setText(FailureMessage.of(context.texts(), e).happened())));
    running.message().subscribe(progress::setText);
    running.onEnd(() -> {
      busy.set(false);
      progress.setText("");
    });
  }
}
