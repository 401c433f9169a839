package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The test accuracy of each class, the lowest first. Use it on the JavaFX thread. */
final class ClassAccuracyView extends ScrollPane {
  private static final int MAX_CLASSES = 100;
  private static final double NAME_WIDTH = 130;

  private final Translations texts;
  private final VBox lines = new VBox(4);

  ClassAccuracyView(Translations texts) {
    this.texts = texts;
    setContent(lines);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    getStyleClass().add("facts-pane");
    show(List.of());
  }

  void show(List<ClassAccuracy> classes) {
    lines
        .getChildren()
        .setAll(ClassAccuracy.lowest(classes, MAX_CLASSES).stream().map(this::line).toList());
    if (lines.getChildren().isEmpty()) {
      lines.getChildren().add(LabelFactory.wrapped(texts.get("run.class.empty"), "chart-hint"));
    }
  }

  private Node line(ClassAccuracy one) {
    Label name = LabelFactory.of(one.name(), "medium");
    name.setTooltip(new Tooltip(one.name()));
    name.setMinWidth(NAME_WIDTH);
    name.setMaxWidth(NAME_WIDTH);
    ProgressMeter meter = new ProgressMeter();
    meter.show(one.accuracy());
    HBox.setHgrow(meter, Priority.ALWAYS);
    Label accuracy =
        LabelFactory.of(new ScoreTexts(texts, ScoreMetric.ACCURACY).value(one.accuracy()), "mono");
    accuracy.setMinWidth(Region.USE_PREF_SIZE);
    Label items =
        one.isNeverPredicted()
            ? LabelFactory.of(texts.get("run.class.neverOne"), "caption", "warning-text")
            : LabelFactory.caption(texts.get("run.class.items", one.correct(), one.items()));
    items.setMinWidth(NAME_WIDTH);
    items.setAlignment(Pos.CENTER_RIGHT);
    HBox line = LabelFactory.line(12, name, meter, accuracy, items);
    line.getStyleClass().add("class-accuracy");
    return line;
  }
}
