package io.trainyard.desktop.control;

import javafx.event.EventHandler;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/**
 * Commits what was typed into a field, on Enter and when the field is left. If a click leaves it,
 * the commit waits for the release of the mouse button, just before the click takes effect: its
 * answer could otherwise move or replace what is being clicked.
 */
public final class FieldCommit {
  private final Runnable commit;
  private final EventHandler<MouseEvent> onPress = event -> pressed = true;
  private final EventHandler<InputEvent> onRelease = event -> released();
  private boolean pressed;
  private boolean due;

  private FieldCommit(Runnable commit) {
    this.commit = commit;
  }

  /** The commit must not disable controls; their actions have to wait for its answer instead. */
  public static void install(TextField field, Runnable commit) {
    FieldCommit installed = new FieldCommit(commit);
    field.setOnAction(event -> commit.run());
    field.focusedProperty().addListener((o, before, now) -> installed.focusChanged(now));
    field.sceneProperty().addListener((o, before, now) -> installed.moved(before, now));
    installed.moved(null, field.getScene());
  }

  private void focusChanged(boolean focused) {
    due = !focused;
    if (!pressed) {
      released();
    }
  }

  private void released() {
    pressed = false;
    if (due) {
      due = false;
      commit.run();
    }
  }

  private void moved(@Nullable Scene from, @Nullable Scene to) {
    if (from != null) {
      from.removeEventFilter(MouseEvent.MOUSE_PRESSED, onPress);
      from.removeEventFilter(MouseEvent.MOUSE_RELEASED, onRelease);
      from.removeEventFilter(KeyEvent.KEY_PRESSED, onRelease);
      released();
    }
    if (to != null) {
      to.addEventFilter(MouseEvent.MOUSE_PRESSED, onPress);
      to.addEventFilter(MouseEvent.MOUSE_RELEASED, onRelease);
      // A dialog may have taken the release.
      to.addEventFilter(KeyEvent.KEY_PRESSED, onRelease);
    }
  }
}
