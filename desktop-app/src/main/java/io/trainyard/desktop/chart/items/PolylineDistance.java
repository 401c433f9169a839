package io.trainyard.desktop.chart.items;

import java.awt.geom.Line2D;
import java.util.List;
import javafx.geometry.Point2D;

/** The distance between a point and a line of several segments. */
final class PolylineDistance {
  private PolylineDistance() {}

  /**
   * The shortest distance.
   *
   * @param corners at least one
   */
  static double of(List<Point2D> corners, Point2D from) {
    double shortest = corners.get(0).distance(from);
    for (int i = 1; i < corners.size(); i++) {
      shortest = Math.min(shortest, toSegment(corners.get(i - 1), corners.get(i), from));
    }
    return shortest;
  }

  private static double toSegment(Point2D start, Point2D end, Point2D from) {
    return Line2D.ptSegDist(
        start.getX(), start.getY(), end.getX(), end.getY(), from.getX(), from.getY());
  }
}
