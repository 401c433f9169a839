package io.trainyard.desktop.control;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.scene.text.TextAlignment;

/** A framed part of a page with a title and a short note on the right. */
@SuppressWarnings("this-escape") // No subclass overrides the methods that the constructor calls.
public class TitledCard extends VBox {
  private final HBox head = new HBox();
  private final Label name = LabelFactory.of("", "card-title");
  private final Label note = LabelFactory.of("", "card-note");

  public TitledCard(String title, Node... content) {
    getStyleClass().add("card");
    head.getStyleClass().add("card-head");
    name.setText(title);
    // If there is not enough space, the note takes several lines.
    name.setMinWidth(Label.USE_PREF_SIZE);
    note.setWrapText(true);
    note.setTextAlignment(TextAlignment.RIGHT);
    head.getChildren().addAll(name, LabelFactory.spacer(), note);
    getChildren().add(head);
    getChildren().addAll(content);
  }

  public void setTitle(String title) {
    name.setText(title);
  }

  public Label note() {
    return note;
  }

  /** Adds a node at the right end of the title. */
  public TitledCard withAction(Node action) {
    head.getChildren().add(action);
    return this;
  }
}
