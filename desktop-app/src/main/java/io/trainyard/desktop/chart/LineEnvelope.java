package io.trainyard.desktop.chart;

import java.awt.geom.Path2D;
import java.util.Arrays;
import java.util.Optional;

/**
 * The area that a thin line covers if it has several points in each column of pixels. JavaFX fills
 * that area much faster than it strokes the zigzag of a noisy curve, and both look alike.
 */
final class LineEnvelope {
  private LineEnvelope() {}

  /** The points are in pixels. Returns empty if they are sparse, have gaps, or go back. */
  static Optional<Path2D> of(double[] x, double[] y, double thickness) {
    int last = x.length - 1;
    if (last < 1 || !(x[last] - x[0] < last) || !isUnbroken(x, y)) {
      return Optional.empty();
    }
    int columns = 1 + (int) (x[last] - x[0]);
    double[] top = new double[columns];
    double[] bottom = new double[columns];
    Arrays.fill(top, Double.POSITIVE_INFINITY);
    Arrays.fill(bottom, Double.NEGATIVE_INFINITY);
    for (int i = 1; i <= last; i++) {
      double from = x[i - 1] - x[0];
      double to = x[i] - x[0];
      double slope = (y[i] - y[i - 1]) / (to - from);
      for (int column = (int) from; column <= (int) to; column++) {
        double enters = column > from ? y[i - 1] + slope * (column - from) : y[i - 1];
        double leaves = column + 1 < to ? y[i - 1] + slope * (column + 1 - from) : y[i];
        top[column] = Math.min(top[column], Math.min(enters, leaves));
        bottom[column] = Math.max(bottom[column], Math.max(enters, leaves));
      }
    }
    return Optional.of(outline(x[0], top, bottom, thickness / 2));
  }

  private static boolean isUnbroken(double[] x, double[] y) {
    for (int i = 0; i < x.length; i++) {
      if (Double.isNaN(y[i]) || (i > 0 && x[i] < x[i - 1])) {
        return false;
      }
    }
    return true;
  }

  private static Path2D outline(double left, double[] top, double[] bottom, double margin) {
    Path2D path = new Path2D.Double(Path2D.WIND_NON_ZERO, 2 * top.length + 2);
    path.moveTo(left, top[0] - margin);
    for (int column = 0; column < top.length; column++) {
      path.lineTo(left + column + 0.5, top[column] - margin);
    }
    for (int column = top.length - 1; column >= 0; column--) {
      path.lineTo(left + column + 0.5, bottom[column] + margin);
    }
    path.lineTo(left, bottom[0] + margin);
    return path;
  }
}
