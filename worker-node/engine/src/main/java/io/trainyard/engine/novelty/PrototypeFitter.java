package io.trainyard.engine.novelty;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Fits {@link Prototypes} with k-means. The distance limit is a conformal quantile over items that
 * were not clustered.
 *
 * @param cancelCheck is called after each piece of work, and may throw to stop
 */
public record PrototypeFitter(NoveltyFeatures view, Runnable cancelCheck) {

  /** The fraction of new items from the same distribution that are within the limit. */
  private static final double COVERAGE = 0.95;

  private static final int MAX_CENTROIDS = 64;

  /** This limits all centroids together. Small classes may add as many floats again. */
  private static final int MAX_FLOATS = 100_000;

  private static final int POINTS_PER_CENTROID = 8;

  /** With fewer held-out items, cross-validation on the training items supplies more distances. */
  private static final int ENOUGH_DISTANCES = 100;

  private static final int FOLDS = 5;
  private static final float ROUNDING_TOLERANCE = 1e-5f;

  /**
   * The novelty features of an item, with its class as the group. Without classes, all items are in
   * group 0.
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Point(float[] features, int group) {}

  /** Returns empty if there are too few distinct items. */
  public Optional<Prototypes> fit(List<Point> training, List<Point> heldOut) {
    Set<FloatBuffer> seen = new HashSet<>();
    List<Point> distinct =
        training.stream().filter(point -> seen.add(FloatBuffer.wrap(point.features()))).toList();
    if (distinct.size() < 2 * KMeans.MIN_POINTS) {
      return Optional.empty();
    }
    float[] centroids = means(distinct);
    List<Float> distances = new ArrayList<>(distances(centroids, heldOut));
    for (int fold = 0; fold < FOLDS && distances.size() < ENOUGH_DISTANCES; fold++) {
      distances.addAll(outOfFoldDistances(distinct, fold));
    }
    Collections.sort(distances);
    // A single outlier must not set the limit, unless ignoring it would flag a tenth of new items.
    int maxRank = distances.size() < 20 ? distances.size() : distances.size() - 1;
    int rank = (int) Math.min(maxRank, Math.ceil(COVERAGE * (distances.size() + 1)));
    // The tolerance keeps rounding errors from flagging nearly identical items.
    return Optional.of(
        new Prototypes(
            view, centroids, distances.get(rank - 1) + ROUNDING_TOLERANCE * view.size()));
  }

  private List<Float> outOfFoldDistances(List<Point> points, int fold) {
    List<Point> others = new ArrayList<>();
    List<Point> inFold = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      (i % FOLDS == fold ? inFold : others).add(points.get(i));
    }
    return distances(means(others), inFold);
  }

  private List<Float> distances(float[] centroids, List<Point> points) {
    cancelCheck.run();
    return points.stream().map(point -> Prototypes.nearest(centroids, point.features())).toList();
  }

  private float[] means(List<Point> points) {
    int maxCentroids = Math.max(1, Math.min(MAX_CENTROIDS, MAX_FLOATS / view.size()));
    List<float[]> centroids = new ArrayList<>();
    for (List<float[]> group : groups(points, maxCentroids)) {
      cancelCheck.run();
      int k =
          Math.min(group.size() / POINTS_PER_CENTROID, maxCentroids * group.size() / points.size());
      centroids.addAll(KMeans.means(group, Math.max(1, k)));
    }
    FloatBuffer all = FloatBuffer.allocate(centroids.size() * view.size());
    centroids.forEach(all::put);
    return all.array();
  }

  /**
   * Groups the points by class, so that a rare class gets its own centroid. The rarest classes
   * share one group.
   */
  private static List<List<float[]>> groups(List<Point> points, int maxCentroids) {
    Map<Integer, List<float[]>> classes = new TreeMap<>();
    points.forEach(point ->
        classes.computeIfAbsent(point.group(), group -> new ArrayList<>()).add(point.features()));
    List<List<float[]>> groups = new ArrayList<>();
    List<float[]> rest = new ArrayList<>();
    for (List<float[]> ofClass : classes.values()) {
      if (classes.size() <= maxCentroids && ofClass.size() >= KMeans.MIN_POINTS) {
        groups.add(ofClass);
      } else {
        rest.addAll(ofClass);
      }
    }
    if (rest.size() >= KMeans.MIN_POINTS) {
      groups.add(rest);
    }
    return groups;
  }
}
