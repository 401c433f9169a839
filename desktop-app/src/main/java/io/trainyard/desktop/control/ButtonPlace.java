package io.trainyard.desktop.control;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.StackPane;

/**
 * The place of buttons that replace each other, such as Pause and Resume. It is as wide as the
 * widest, so that its neighbours do not move under the pointer.
 */
public final class ButtonPlace extends StackPane {
  public ButtonPlace(List<Button> alternatives) {
    for (Button button : alternatives) {
      button.setMaxWidth(Double.MAX_VALUE);
      button.setVisible(false);
      getChildren().add(button);
    }
    setMinWidth(USE_PREF_SIZE);
    Nodes.setShown(this, false);
  }

  /**
   * Shows the offered buttons in the places of a bar.
   *
   * @param keep whether a place without one stays, disabled; false for another subject
   */
  public static void offer(List<Node> bar, List<Button> offered, boolean keep) {
    for (Node node : bar) {
      if (node instanceof ButtonPlace place) {
        boolean used = offered.stream().anyMatch(place.getChildren()::contains);
        if (used || !keep) {
          place.getChildren().forEach(button -> button.setVisible(offered.contains(button)));
          Nodes.setShown(place, used);
        }
        place.setDisable(!used);
      }
    }
  }
}
