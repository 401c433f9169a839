package io.trainyard.desktop.control;

import java.util.Objects;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * Shows the whole text of each label, button and table cell that is too narrow for it, while the
 * mouse is on it. Controls with a tooltip of their own keep it.
 */
public final class ShortenedTextTooltips {
  private final EventHandler<MouseEvent> moved = this::moved;
  private final Tooltip tooltip = new Tooltip();
  private @Nullable Labeled shown;

  public ShortenedTextTooltips() {
    tooltip.setWrapText(true);
    tooltip.setMaxWidth(600);
  }

  public void follow(Scene window) {
    window.addEventFilter(MouseEvent.MOUSE_MOVED, moved);
  }

  private void moved(MouseEvent event) {
    Labeled at = event.getTarget() instanceof Node node ? labeledAt(node) : null;
    // Tables reuse their cells, so the text below the mouse may have changed.
    Labeled shortened = at != null && isShortened(at) ? at : null;
    if (!Objects.equals(shortened, shown) && shown != null && tooltip.equals(shown.getTooltip())) {
      shown.setTooltip(null);
    }
    shown = shortened;
    if (shortened == null) {
      return;
    }
    if (shortened.getTooltip() == null) {
      shortened.setTooltip(tooltip);
    }
    if (Objects.equals(shortened.getTooltip(), tooltip)) {
      tooltip.setText(shortened.getText());
    }
  }

  private static @Nullable Labeled labeledAt(Node target) {
    Node node = target;
    while (node != null && !(node instanceof Labeled)) {
      node = node.getParent();
    }
    return (Labeled) node;
  }

  /**
   * The skin of a label replaces the end of a text for which there is no space. An icon is a text,
   * too.
   */
  private static boolean isShortened(Labeled labeled) {
    if (labeled.getText() == null || labeled.getText().isEmpty()) {
      return false;
    }
    return labeled.getChildrenUnmodifiable().stream()
        .filter(child -> child instanceof Text && !child.equals(labeled.getGraphic()))
        .map(child -> ((Text) child).getText())
        .anyMatch(visible -> !visible.equals(labeled.getText()));
  }
}
