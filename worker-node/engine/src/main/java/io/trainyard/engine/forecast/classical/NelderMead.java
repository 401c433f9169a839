package io.trainyard.engine.forecast.classical;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.ToDoubleFunction;

/** The simplex search of Nelder and Mead (1965) for the minimum of a function of a few numbers. */
final class NelderMead {
  private static final int ROUNDS_PER_NUMBER = 25;

  /** The costs are log-likelihoods, in which smaller differences mean nothing. */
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

  /** The first steps have the length 1. */
  static Point minimum(ToDoubleFunction<double[]> cost, double[] start) {
    NelderMead simplex = new NelderMead(cost, start);
    Point[] points = simplex.points;
    for (int round = 0; ; round++) {
      Arrays.sort(points, Comparator.comparingDouble(Point::cost));
      boolean flat = points[start.length].cost() - points[0].cost() < TOLERANCE;
      if (flat || round == ROUNDS_PER_NUMBER * start.length) {
        return points[0];
      }
      simplex.replaceWorst();
    }
  }

  private void replaceWorst() {
    int last = points.length - 1;
    double[] centre = new double[last];
    for (int i = 0; i < last; i++) {
      for (int k = 0; k < last; k++) {
        centre[k] += points[i].at()[k] / last;
      }
    }
    Point worst = points[last];
    Point mirrored = along(centre, worst, -1);
    if (mirrored.cost() < points[0].cost()) {
      Point further = along(centre, worst, -2);
      points[last] = further.cost() < mirrored.cost() ? further : mirrored;
    } else if (mirrored.cost() < points[last - 1].cost()) {
      points[last] = mirrored;
    } else {
      points[last] = along(centre, worst, mirrored.cost() < worst.cost() ? -0.5 : 0.5);
      if (points[last].cost() >= worst.cost()) {
        for (int i = 1; i < last; i++) {
          points[i] = along(points[0].at(), points[i], 0.5);
        }
        points[last] = along(points[0].at(), worst, 0.5);
      }
    }
  }

  private Point along(double[] from, Point to, double share) {
    double[] at = new double[from.length];
    Arrays.setAll(at, k -> from[k] + share * (to.at()[k] - from[k]));
    return point(at);
  }

  private Point point(double[] at) {
    double found = cost.applyAsDouble(at);
    return new Point(at, Double.isNaN(found) ? Double.POSITIVE_INFINITY : found);
  }
}
