package io.trainyard.desktop.page.change;

import io.trainyard.desktop.control.LabelFactory;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Shows an item with texts for a person who judges its label. Use it on the JavaFX thread. */
public final class TextItem {
  private static final int MAX_TEXT = 400;
  private static final int MAX_OTHER_CELLS = 120;

  private TextItem() {}

  /** The texts in several lines, and below them the beginning of the other cells. */
  public static Node of(Collection<String> texts, Map<String, String> cells) {
    String others =
        cells.entrySet().stream()
            .filter(cell -> !cell.getValue().isBlank())
            .filter(
                cell ->
                    texts.stream()
                        .noneMatch(text -> cell.getValue().strip().startsWith(text.strip())))
            .map(cell -> cell.getKey() + ": " + cell.getValue())
            .collect(Collectors.joining(" · "));
    VBox box = new VBox(2, beginning(String.join(" — ", texts), MAX_TEXT, "medium"));
    if (!others.isEmpty()) {
      box.getChildren().add(beginning(others, MAX_OTHER_CELLS, "caption"));
    }
    return box;
  }

  private static Label beginning(String text, int letters, String style) {
    String line = text.replaceAll("\\s+", " ").strip();
    return LabelFactory.wrapped(
        line.length() > letters ? line.substring(0, letters) + "…" : line, style);
  }
}
