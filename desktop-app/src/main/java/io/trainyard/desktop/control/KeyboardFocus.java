package io.trainyard.desktop.control;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Moves and finds the keyboard focus. */
public final class KeyboardFocus {
  private KeyboardFocus() {}

  /** Moves the focus to the first control in this part of the window that accepts it. */
  public static void moveInto(Node part) {
    firstIn(part).ifPresent(Node::requestFocus);
  }

  private static Optional<Node> firstIn(Node part) {
    if (!part.isVisible() || part.isDisabled()) {
      return Optional.empty();
    } else if (part.isFocusTraversable()) {
      return Optional.of(part);
    } else if (part instanceof Parent parent) {
      return parent.getChildrenUnmodifiable().stream()
          .map(KeyboardFocus::firstIn)
          .flatMap(Optional::stream)
          .findFirst();
    }
    return Optional.empty();
  }

  /** Whether a control in this part of the window has the focus. */
  public static boolean isWithin(Node part) {
    Node focused = part.getScene() == null ? null : part.getScene().getFocusOwner();
    while (focused != null && !focused.equals(part)) {
      focused = focused.getParent();
    }
    return focused != null;
  }

  /**
   * Makes Tab move the focus. A text area keeps that key for itself, and passes it on with Ctrl.
   */
  public static void leaveOnTab(TextArea box) {
    box.addEventFilter(
        KeyEvent.KEY_PRESSED,
        event -> {
          if (event.getCode() == KeyCode.TAB && !event.isControlDown()) {
            event.consume();
            box.fireEvent(
                new KeyEvent(
                    KeyEvent.KEY_PRESSED,
                    "",
                    "",
                    KeyCode.TAB,
                    event.isShiftDown(),
                    true,
                    false,
                    false));
          }
        });
  }
}
