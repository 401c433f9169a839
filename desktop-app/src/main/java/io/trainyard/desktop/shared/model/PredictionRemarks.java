package io.trainyard.desktop.shared.model;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.RemarkTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

/** Warns of an unfamiliar item, and shows the notes on its cells. Takes no space without them. */
final class PredictionRemarks extends VBox {
  /** The answer needs the space more; a tooltip has all lines. */
  private static final int MAX_LINES = 3;

  private final RemarkTexts words;

  PredictionRemarks(Translations texts) {
    super(4);
    this.words = new RemarkTexts(texts);
    managedProperty().bind(visibleProperty());
    setVisible(false);
  }

  void show(PredictionState state) {
    getChildren().clear();
    if (state instanceof PredictionState.Predicted answer) {
      List<String> unfamiliar = words.unfamiliar(answer.prediction());
      if (!unfamiliar.isEmpty()) {
        getChildren().add(lines(unfamiliar, "unfamiliar"));
      }
      List<String> notes = words.notes(answer.prediction());
      if (!notes.isEmpty()) {
        getChildren().add(lines(notes, "caption"));
      }
    }
    setVisible(!getChildren().isEmpty());
  }

  private static Label lines(List<String> all, String style) {
    String first = String.join("\n", all.subList(0, Math.min(MAX_LINES, all.size())));
    Label label = LabelFactory.of(all.size() > MAX_LINES ? first + " …" : first, style);
    label.setWrapText(true);
    label.setMaxWidth(Double.MAX_VALUE);
    label.setTooltip(new Tooltip(String.join("\n", all)));
    return label;
  }
}
