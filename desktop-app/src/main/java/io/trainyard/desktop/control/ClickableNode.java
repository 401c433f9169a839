package io.trainyard.desktop.control;

import java.util.Objects;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;

/** Makes a row or a card work like a button, by mouse and keyboard. */
public final class ClickableNode {
  private ClickableNode() {}

  /** Lets a click, Enter and Space run the action. Screen readers say the text. */
  public static void makeClickable(Node node, String text, Runnable action) {
    node.setFocusTraversable(true);
    node.setAccessibleRole(AccessibleRole.BUTTON);
    node.setAccessibleText(text);
    node.setOnMouseClicked(event -> action.run());
    node.setOnKeyPressed(event -> {
      if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
        event.consume();
        action.run();
      }
    });
  }

  /**
   * Changes the rows of a pane and keeps the keyboard focus on the row with the same id. Polling
   * rebuilds the rows every second.
   */
  public static void updateKeepingFocus(Pane lines, Runnable change) {
    Scene scene = lines.getScene();
    Node focused = scene == null ? null : scene.getFocusOwner();
    String id =
        focused != null && Objects.equals(focused.getParent(), lines) ? focused.getId() : null;
    change.run();
    if (id != null) {
      lines.getChildren().stream()
          .filter(line -> Objects.equals(line.getId(), id))
          .findFirst()
          .ifPresent(Node::requestFocus);
    }
  }
}
