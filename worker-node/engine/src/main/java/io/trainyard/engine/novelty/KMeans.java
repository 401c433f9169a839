package io.trainyard.engine.novelty;

import io.trainyard.engine.vectors.Vectors;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Clusters points by Lloyd's k-means (1982). The same points in the same order give the same means.
 */
final class KMeans {

  /** No mean stands for fewer points, so that none gives an item away. */
  static final int MIN_POINTS = 5;

  private static final int ROUNDS = 4;

  private KMeans() {}

  /**
   * Returns at most so many means, and at least one.
   *
   * @param points at least {@value #MIN_POINTS}
   */
  static List<float[]> means(List<float[]> points, int wanted) {
    List<float[]> means =
        IntStream.range(0, wanted).mapToObj(i -> points.get(i * points.size() / wanted)).toList();
    for (int round = 1; round <= ROUNDS; round++) {
      // Small groups end one round early, so that their points join others.
      int fewest = round < ROUNDS - 1 ? 1 : MIN_POINTS;
      means =
          groups(points, means).stream()
              .filter(group -> group.size() >= fewest)
              .map(Vectors::mean)
              .toList();
      if (means.isEmpty()) {
        return List.of(Vectors.mean(points));
      }
    }
    return means;
  }

  private static Collection<List<float[]>> groups(List<float[]> points, List<float[]> means) {
    return points.stream()
        .collect(
            Collectors.groupingBy(
                point -> nearest(means, point), TreeMap::new, Collectors.toList()))
        .values();
  }

  private static int nearest(List<float[]> means, float[] point) {
    int best = 0;
    float least = Float.POSITIVE_INFINITY;
    for (int i = 0; i < means.size(); i++) {
      float distance = Vectors.squaredDistance(point, means.get(i), 0);
      if (distance < least) {
        least = distance;
        best = i;
      }
    }
    return best;
  }
}
