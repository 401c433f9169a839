package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ReadingBox.Reading;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;
import javafx.scene.shape.Rectangle;

/**
 * The cursor over a chart with the values of all curves, and the range selected with the mouse. Use
 * it on the JavaFX thread.
 */
final class CursorLayer extends Pane {
  private static final double GAP = 10;

  private final PlotArea plotArea;
  private final Line line = new Line();
  private final Rectangle selection = new Rectangle();
  private final ReadingBox readingBox = new ReadingBox();

  CursorLayer(PlotArea plotArea) {
    this.plotArea = plotArea;
    setMouseTransparent(true);
    setManaged(false);
    line.getStyleClass().add("cursor-line");
    selection.getStyleClass().add("zoom-choice");
    getChildren().addAll(selection, line, readingBox);
    hide();
    selection.setVisible(false);
  }

  void hide() {
    line.setVisible(false);
    readingBox.setVisible(false);
  }

  /** Shows the cursor at a value of the horizontal axis; without readings only its line. */
  void show(double value, String title, List<Reading> readings) {
    double x = Math.round(plotArea.pixelAt(value)) + 0.5;
    line.setStartX(x);
    line.setEndX(x);
    line.setStartY(PlotArea.TOP);
    line.setEndY(PlotArea.TOP + plotArea.height());
    line.setVisible(true);
    if (readings.isEmpty()) {
      readingBox.setVisible(false);
      return;
    }
    readingBox.show(title, readings);
    boolean left = x + GAP + readingBox.getWidth() > PlotArea.LEFT + plotArea.width();
    double start = left ? x - GAP - readingBox.getWidth() : x + GAP;
    readingBox.relocate(Math.max(0, start), PlotArea.TOP);
  }

  /** Shows the selection between two corners, in pixels. */
  void showSelection(Point2D from, Point2D to) {
    selection.setX(Math.min(from.getX(), to.getX()));
    selection.setWidth(Math.abs(to.getX() - from.getX()));
    selection.setY(Math.min(from.getY(), to.getY()));
    selection.setHeight(Math.abs(to.getY() - from.getY()));
    selection.setVisible(true);
  }

  void hideSelection() {
    selection.setVisible(false);
  }
}
