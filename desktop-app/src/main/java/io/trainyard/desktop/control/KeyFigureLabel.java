package io.trainyard.desktop.control;

import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** A large number above its caption. */
public final class KeyFigureLabel extends VBox {
  private final Label value = LabelFactory.of("–", "figure-value");
  private final Label caption = LabelFactory.of("", "figure-caption");

  public KeyFigureLabel(String caption) {
    getStyleClass().add("figure");
    this.caption.setText(caption);
    getChildren().addAll(value, this.caption);
    value.setMinWidth(USE_PREF_SIZE);
  }

  public void show(String text) {
    value.setText(text);
  }

  public void show(String text, String newCaption) {
    value.setText(text);
    caption.setText(newCaption);
  }
}
