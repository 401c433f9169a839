package io.trainyard.engine.novelty;

import io.trainyard.engine.vectors.Vectors;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Clusters points with Lloyd's k-means (1982). The same points in the same order give the same
 * centroids.
 */
final class KMeans {

  /** Every centroid averages at least this many points, so that none reveals a training item. */
  static final int MIN_POINTS = 5;

  private static final int ITERATIONS = 4;

  private KMeans() {}

  /**
   * Returns between 1 and k centroids.
   *
   * @param points at least {@value #MIN_POINTS} points
   */
  static List<float[]> means(List<float[]> points, int k) {
    List<float[]> centroids =
        IntStream.range(0, k).mapToObj(i -> points.get(i * points.size() / k)).toList();
    for (int iteration = 1; iteration <= ITERATIONS; iteration++) {
      // Small clusters are dropped one iteration before the end, so that their points join others.
      int minClusterSize = iteration < ITERATIONS - 1 ? 1 : MIN_POINTS;
      centroids =
          clusters(points, centroids).stream()
              .filter(cluster -> cluster.size() >= minClusterSize)
              .map(Vectors::mean)
              .toList();
      if (centroids.isEmpty()) {
        return List.of(Vectors.mean(points));
      }
    }
    return centroids;
  }

  private static Collection<List<float[]>> clusters(List<float[]> points, List<float[]> centroids) {
    return points.stream()
        .collect(
            Collectors.groupingBy(
                point -> nearest(centroids, point), TreeMap::new, Collectors.toList()))
        .values();
  }

  private static int nearest(List<float[]> centroids, float[] point) {
    int best = 0;
    float minDistance = Float.POSITIVE_INFINITY;
    for (int i = 0; i < centroids.size(); i++) {
      float distance = Vectors.squaredDistance(point, centroids.get(i), 0);
      if (distance < minDistance) {
        minDistance = distance;
        best = i;
      }
    }
    return best;
  }
}
