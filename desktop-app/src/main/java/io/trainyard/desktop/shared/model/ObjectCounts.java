package io.trainyard.desktop.shared.model;

import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.kind.boxes.BoxLegend;
import io.trainyard.desktop.kind.boxes.BoxTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Collections;
import java.util.List;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** How many objects of each class reach a threshold, and the slider that sets it. */
final class ObjectCounts extends VBox {
  private static final double PERCENT = 100;

  private final Translations texts;
  private final Label total = LabelFactory.of("", "big-title", "answer");
  private final Label threshold = LabelFactory.of("", "medium");
  private final Hyperlink reset = new Hyperlink();
  private final Slider slider =
      new Slider(PredictedObjects.MIN_THRESHOLD * PERCENT, PERCENT - 1, 50);
  private final VBox rows = new VBox();
  private double modelThreshold = Double.NaN;

  /** {@code onChange} runs whenever the slider has another threshold. */
  ObjectCounts(Translations texts, Runnable onChange) {
    super(8);
    this.texts = texts;
    total.setId("object-total");
    slider.setId("box-threshold");
    slider.setBlockIncrement(1);
    slider.setAccessibleText(texts.get("result.tab.threshold"));
    slider.valueProperty().addListener((o, before, now) -> onChange.run());
    reset.setId("reset-threshold");
    reset.setOnAction(event -> {
      slider.requestFocus();
      slider.setValue(modelThreshold * PERCENT);
    });
    Nodes.collapseIfHidden(this);
    getChildren()
        .addAll(
            total,
            LabelFactory.line(8, threshold, LabelFactory.spacer(), reset),
            slider,
            LabelFactory.wrapped(texts.get("models.threshold.hint"), "caption"),
            rows);
  }

  /**
   * Shows and returns the boxes that reach the threshold. That is the model's until the user moves
   * it, and then stays for other pictures.
   */
  List<ObjectBox> show(PredictedObjects all, List<String> classes) {
    boolean follows = Double.isNaN(modelThreshold) || !isMoved();
    modelThreshold = all.modelThreshold();
    if (follows) {
      slider.setValue(modelThreshold * PERCENT);
    }
    double value = isMoved() ? Math.round(slider.getValue()) / PERCENT : modelThreshold;
    List<ObjectBox> boxes = all.atThreshold(value).boxes();
    total.setText(new BoxTexts(texts).total(boxes.size()));
    threshold.setText(texts.get("models.threshold", texts.formats().percent(value)));
    reset.setText(texts.get("models.threshold.reset", texts.formats().percent(modelThreshold)));
    reset.setVisible(isMoved());
    showRows(boxes, classes);
    return boxes;
  }

  private boolean isMoved() {
    return Math.round(slider.getValue()) != Math.round(modelThreshold * PERCENT);
  }

  private void showRows(List<ObjectBox> boxes, List<String> classes) {
    List<String> found = boxes.stream().map(ObjectBox::label).toList();
    rows.getChildren().clear();
    for (String name : classes.stream().filter(found::contains).toList()) {
      Label count =
          LabelFactory.strong(texts.formats().integer(Collections.frequency(found, name)));
      count.setMinWidth(USE_PREF_SIZE);
      HBox row = LabelFactory.line(8, BoxLegend.entry(name, classes), LabelFactory.spacer(), count);
      row.getStyleClass().add("object-count");
      rows.getChildren().add(row);
    }
  }
}
