package io.trainyard.desktop.chart;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.shape.Circle;
import org.jspecify.annotations.Nullable;

/** The values at the pointer, in a box over a chart. Use it on the JavaFX thread. */
public final class ReadingBox extends VBox {

  /**
   * A named value.
   *
   * @param colour the colour of its curve; null for none
   */
  public record Reading(String name, String value, @Nullable Color colour) {}

  public ReadingBox() {
    getStyleClass().add("cursor-box");
    setVisible(false);
  }

  /** Shows the values; the caller places the box. */
  public void show(String title, List<Reading> readings) {
    getChildren().setAll(LabelFactory.of(title, "cursor-title"));
    readings.forEach(reading -> getChildren().add(row(reading)));
    setVisible(true);
    applyCss();
    autosize();
  }

  private static HBox row(Reading reading) {
    Label name = LabelFactory.of(reading.name(), "cursor-name");
    Label value = LabelFactory.of(HyperparameterTexts.brief(reading.value()), "cursor-value");
    HBox row = new HBox(name, LabelFactory.spacer(), value);
    if (reading.colour() != null) {
      row.getChildren().add(0, new Circle(4, reading.colour()));
    }
    row.getStyleClass().add("cursor-row");
    return row;
  }
}
