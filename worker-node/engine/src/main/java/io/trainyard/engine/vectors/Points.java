package io.trainyard.engine.vectors;

import java.util.List;

/** Computes the distances from a query to a fixed set of points of equal size. Thread-safe. */
public final class Points {
  /** The JVM uses vector instructions only in longer loops. */
  private static final int MIN_POINTS_TO_TRANSPOSE = 64;

  private final List<float[]> points;

  /**
   * The points as (dimensions, points), or nothing if there are few. In this order, a loop adds to
   * independent sums, so the JVM can vectorize it.
   */
  private final float[][] byDimension;

  public Points(List<float[]> points) {
    this.points = List.copyOf(points);
    this.byDimension =
        new float[points.size() < MIN_POINTS_TO_TRANSPOSE ? 0 : points.get(0).length]
            [points.size()];
    for (int i = 0; i < points.size(); i++) {
      put(points.get(i), i);
    }
  }

  private void put(float[] point, int at) {
    for (int i = 0; i < byDimension.length; i++) {
      byDimension[i][at] = point[i];
    }
  }

  /** Gives the same bits as {@link Vectors#squaredDistance}, so that ties stay ties. */
  public float[] squaredDistances(float[] from) {
    float[] even = new float[points.size()];
    if (byDimension.length == 0) {
      for (int i = 0; i < even.length; i++) {
        even[i] = Vectors.squaredDistance(from, points.get(i), 0);
      }
      return even;
    }
    float[] odd = new float[even.length];
    int paired = from.length - from.length % 2;
    for (int i = 0; i < paired; i++) {
      addSquares(from[i], byDimension[i], i % 2 == 0 ? even : odd);
    }
    for (int i = 0; i < even.length; i++) {
      even[i] += odd[i];
    }
    if (paired < from.length) {
      addSquares(from[paired], byDimension[paired], even);
    }
    return even;
  }

  private static void addSquares(float coordinate, float[] others, float[] sums) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += (others[i] - coordinate) * (others[i] - coordinate);
    }
  }
}
