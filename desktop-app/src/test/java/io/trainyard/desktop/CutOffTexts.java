package io.trainyard.desktop;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;

/** Finds texts for which a part of the window is too small. */
public final class CutOffTexts {
  private static final String ELLIPSIS = "...";

  private CutOffTexts() {}

  /** The visible texts that are shortened or reach beyond the right edge, after a layout. */
  public static List<String> in(Parent part) {
    double right = part.getLayoutBounds().getWidth();
    return labels(part)
        .filter(label ->
            isShortened(label)
                || part.sceneToLocal(label.localToScene(label.getLayoutBounds())).getMaxX()
                    > right + 1)
        .map(Labeled::getText)
        .toList();
  }

  private static boolean isShortened(Labeled label) {
    return label.getChildrenUnmodifiable().stream()
        .anyMatch(child -> child instanceof Text text && text.getText().endsWith(ELLIPSIS));
  }

  /** Tables are left out, because users scroll them and change the widths of their columns. */
  private static Stream<Labeled> labels(Node node) {
    if (!node.isVisible() || node.getStyleClass().contains("table-view")) {
      return Stream.empty();
    }
    Stream<Labeled> self =
        node instanceof Labeled label && label.getText() != null && !label.getText().isEmpty()
            ? Stream.of(label)
            : Stream.empty();
    return node instanceof Parent parent
        ? Stream.concat(
            self, parent.getChildrenUnmodifiable().stream().flatMap(CutOffTexts::labels))
        : self;
  }
}
