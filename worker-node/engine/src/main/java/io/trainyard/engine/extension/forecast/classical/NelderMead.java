package io.trainyard.engine.extension.forecast.classical;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.ToDoubleFunction;

/** The simplex method of Nelder and Mead (1965), which minimises a function of a few parameters. */
final class NelderMead {
  private static final int ITERATIONS_PER_PARAMETER = 25;

  /** The costs are log-likelihoods, for which smaller differences do not matter. */
  private static final double TOLERANCE = 0.02;

  @SuppressWarnings("ArrayRecordComponent") // Points are never compared.
  record Point(double[] at, double cost) {}

  private final ToDoubleFunction<double[]> cost;
  private final Point[] points;

  private NelderMead(ToDoubleFunction<double[]> cost, double[] start) {
    this.cost = cost;
    points = new Point[start.length + 1];
    for (int i = 0; i < points.length; i++) {
      double[] at = start.clone();
      if (i < start.length) {
        at[i] += 1;
      }
      points[i] = point(at);
    }
  }

  /** Starts with a simplex whose edges from the start have length 1. */
  static Point minimum(ToDoubleFunction<double[]> cost, double[] start) {
    NelderMead simplex = new NelderMead(cost, start);
    Point[] points = simplex.points;
    for (int iteration = 0; ; iteration++) {
      Arrays.sort(points, Comparator.comparingDouble(Point::cost));
      boolean converged = points[start.length].cost() - points[0].cost() < TOLERANCE;
      if (converged || iteration == ITERATIONS_PER_PARAMETER * start.length) {
        return points[0];
      }
      simplex.replaceWorst();
    }
  }

  private void replaceWorst() {
    int last = points.length - 1;
    double[] centroid = new double[last];
    for (int i = 0; i < last; i++) {
      for (int k = 0; k < last; k++) {
        centroid[k] += points[i].at()[k] / last;
      }
    }
    Point worst = points[last];
    Point reflected = along(centroid, worst, -1);
    if (reflected.cost() < points[0].cost()) {
      Point expanded = along(centroid, worst, -2);
      points[last] = expanded.cost() < reflected.cost() ? expanded : reflected;
    } else if (reflected.cost() < points[last - 1].cost()) {
      points[last] = reflected;
    } else {
      points[last] = along(centroid, worst, reflected.cost() < worst.cost() ? -0.5 : 0.5);
      if (points[last].cost() >= worst.cost()) {
        for (int i = 1; i < last; i++) {
          points[i] = along(points[0].at(), points[i], 0.5);
        }
        points[last] = along(points[0].at(), worst, 0.5);
      }
    }
  }

  private Point along(double[] from, Point to, double coefficient) {
    double[] at = new double[from.length];
    Arrays.setAll(at, k -> from[k] + coefficient * (to.at()[k] - from[k]));
    return point(at);
  }

  private Point point(double[] at) {
    double found = cost.applyAsDouble(at);
    return new Point(at, Double.isNaN(found) ? Double.POSITIVE_INFINITY : found);
  }
}
