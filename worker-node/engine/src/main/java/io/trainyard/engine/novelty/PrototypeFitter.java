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
 * Finds {@link Prototypes}. Their limit comes from items that did not form them.
 *
 * @param step is called after each piece of work, and may throw to end it
 */
public record PrototypeFitter(NoveltyFeatures view, Runnable step) {

  /** The share of new items from the same source that are within the limit. */
  private static final double FAMILIAR = 0.95;

  private static final int MAX_MEANS = 64;

  /** Of all means together; as many again may go to small classes. */
  private static final int MAX_NUMBERS = 100_000;

  private static final int POINTS_OF_MEAN = 8;

  /** With fewer held-out items, parts of the training items take turns to be held out. */
  private static final int ENOUGH_DISTANCES = 100;

  private static final int PARTS = 5;
  private static final float ROUNDING = 1e-5f;

  /** The view of an item, with its class; all items have the same if the label is a number. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Point(float[] features, int group) {}

  /** Empty if there are too few different items. */
  public Optional<Prototypes> fit(List<Point> training, List<Point> heldOut) {
    Set<FloatBuffer> seen = new HashSet<>();
    List<Point> different =
        training.stream().filter(point -> seen.add(FloatBuffer.wrap(point.features()))).toList();
    if (different.size() < 2 * KMeans.MIN_POINTS) {
      return Optional.empty();
    }
    float[] means = means(different);
    List<Float> distances = new ArrayList<>(distances(means, heldOut));
    for (int part = 0; part < PARTS && distances.size() < ENOUGH_DISTANCES; part++) {
      distances.addAll(distancesOfPart(different, part));
    }
    Collections.sort(distances);
    // One odd item must not set the limit, if leaving it out marks under a tenth of new items.
    int highest = distances.size() < 20 ? distances.size() : distances.size() - 1;
    int rank = (int) Math.min(highest, Math.ceil(FAMILIAR * (distances.size() + 1)));
    // Items that differ very little must not fail by rounding.
    return Optional.of(
        new Prototypes(view, means, distances.get(rank - 1) + ROUNDING * view.size()));
  }

  private List<Float> distancesOfPart(List<Point> points, int part) {
    List<Point> others = new ArrayList<>();
    List<Point> own = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      (i % PARTS == part ? own : others).add(points.get(i));
    }
    return distances(means(others), own);
  }

  private List<Float> distances(float[] means, List<Point> points) {
    step.run();
    return points.stream().map(point -> Prototypes.nearest(means, point.features())).toList();
  }

  private float[] means(List<Point> points) {
    int most = Math.max(1, Math.min(MAX_MEANS, MAX_NUMBERS / view.size()));
    List<float[]> means = new ArrayList<>();
    for (List<float[]> group : groups(points, most)) {
      step.run();
      int wanted = Math.min(group.size() / POINTS_OF_MEAN, most * group.size() / points.size());
      means.addAll(KMeans.means(group, Math.max(1, wanted)));
    }
    FloatBuffer all = FloatBuffer.allocate(means.size() * view.size());
    means.forEach(all::put);
    return all.array();
  }

  /** Class by class, so that a rare class has a mean of its own; the rarest ones share a group. */
  private static List<List<float[]>> groups(List<Point> points, int most) {
    Map<Integer, List<float[]>> classes = new TreeMap<>();
    points.forEach(
        point ->
            classes
                .computeIfAbsent(point.group(), group -> new ArrayList<>())
                .add(point.features()));
    List<List<float[]>> groups = new ArrayList<>();
    List<float[]> rest = new ArrayList<>();
    for (List<float[]> ofClass : classes.values()) {
      if (classes.size() <= most && ofClass.size() >= KMeans.MIN_POINTS) {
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
