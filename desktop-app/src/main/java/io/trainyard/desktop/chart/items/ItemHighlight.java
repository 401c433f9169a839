package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.ReadingBox;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polyline;

/** Draws one item over the others and shows its values. Use it on the JavaFX thread. */
final class ItemHighlight extends Pane {
  private static final double GAP = 14;
  private static final double RADIUS = 6;

  private final ReadingBox readingBox = new ReadingBox();

  ItemHighlight() {
    setMouseTransparent(true);
  }

  void hide() {
    getChildren().clear();
  }

  /**
   * Shows an item.
   *
   * @param pixels the points of its line
   * @param anchor the box with the values is beside it
   */
  void show(Item item, List<Point2D> pixels, Point2D anchor) {
    hide();
    Polyline line = new Polyline();
    line.getStyleClass().add("item-line");
    getChildren().add(line);
    for (Point2D pixel : pixels) {
      line.getPoints().addAll(pixel.getX(), pixel.getY());
      Circle circle = new Circle(pixel.getX(), pixel.getY(), RADIUS);
      circle.getStyleClass().add("item-point");
      getChildren().add(circle);
    }
    getChildren().add(readingBox);
    readingBox.show(item.name(), item.readings());
    double right = anchor.getX() + GAP;
    boolean fits = right + readingBox.getWidth() <= getWidth();
    double lowest = getHeight() - readingBox.getHeight();
    readingBox.relocate(
        fits ? right : Math.max(0, anchor.getX() - GAP - readingBox.getWidth()),
        Math.max(0, Math.min(lowest, anchor.getY() + GAP)));
  }
}
