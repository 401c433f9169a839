package io.trainyard.desktop.shell;

import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.task.UiThread;
import java.util.Objects;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.jspecify.annotations.Nullable;

/**
 * Returns the keyboard focus to the page when the control that had it disappears, such as a button
 * that its own action replaces. JavaFX would move it to the side bar or the search.
 */
final class ContentFocus {
  private final Node content;
  private final Runnable focusContent;
  private final ChangeListener<Node> moved = (o, before, now) -> moved(now);
  private @Nullable Scene scene;
  private @Nullable Node last;

  /** Does nothing until {@link #follow} is called. */
  ContentFocus(Node content, Runnable focusContent) {
    this.content = content;
    this.focusContent = focusContent;
  }

  void follow(Scene window) {
    scene = window;
    window.focusOwnerProperty().addListener(moved);
  }

  void close() {
    if (scene != null) {
      scene.focusOwnerProperty().removeListener(moved);
    }
  }

  private void moved(@Nullable Node now) {
    if (KeyboardFocus.isWithin(content)) {
      last = now;
    } else if (last != null && canHaveFocus(last)) {
      // The user has left the page.
      last = null;
    } else if (last != null) {
      // JavaFX chooses another control first.
      UiThread.later(this::returnToContent);
    }
  }

  private void returnToContent() {
    if (last != null && !KeyboardFocus.isWithin(content)) {
      last = null;
      focusContent.run();
    }
  }

  /** Whether a node is still in the page, visible and enabled. */
  private boolean canHaveFocus(Node node) {
    Node part = node;
    while (part != null && !part.equals(content) && part.isVisible() && !part.isDisabled()) {
      part = part.getParent();
    }
    return Objects.equals(part, content);
  }
}
