package io.trainyard.desktop.chart;

import io.trainyard.desktop.theme.ActiveTheme;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.shape.Line;

/** The names and colours of the curves. Use it on the JavaFX thread. */
public final class ChartLegend extends HBox {
  private static final double STROKE = 14;

  private final ActiveTheme activeTheme;

  public ChartLegend(ActiveTheme activeTheme) {
    this.activeTheme = activeTheme;
    getStyleClass().add("legend");
  }

  /**
   * Adds a curve.
   *
   * @param colour index of its series colour
   */
  public Label add(String name, int colour) {
    Line stroke = new Line(0, 0, STROKE, 0);
    stroke.setStrokeWidth(2);
    stroke.setStroke(activeTheme.palette().series(colour));
    activeTheme
        .theme()
        .addListener(
            (property, before, now) -> stroke.setStroke(activeTheme.palette().series(colour)));
    Label label = new Label(name, stroke);
    label.getStyleClass().add("legend-name");
    getChildren().add(label);
    return label;
  }
}
