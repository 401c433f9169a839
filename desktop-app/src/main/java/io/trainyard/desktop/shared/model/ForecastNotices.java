package io.trainyard.desktop.shared.model;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** What users must know before a forecast leaves the cluster. */
public final class ForecastNotices {
  private ForecastNotices() {}

  static String containsHistory(Translations texts) {
    return texts.sentences().get("model.containsHistory");
  }

  /** Returns the warning that a model contains its history. It takes no space while invisible. */
  public static Node historyWarning(Translations texts, boolean visible) {
    Node box = new VBox(LabelFactory.wrapped(containsHistory(texts), "note-text"));
    box.getStyleClass().addAll("note-box", "warning", "history-warning");
    box.setVisible(visible);
    box.managedProperty().bind(box.visibleProperty());
    return box;
  }
}
