package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.ClassBox;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Turns activated outputs into boxes. The {@value #MAX_CANDIDATES} most probable pairs of a place
 * and a class are candidates, if they reach a lowest probability. Non-maximum suppression keeps up
 * to {@link PredictedObjects#MAX_BOXES} of them. Each then becomes the mean of the candidates of
 * its class that agree with it, weighted by their squared probabilities (box voting; Gidaris and
 * Komodakis, 2015).
 */
public final class BoxDecoder {
  public static final int MAX_CANDIDATES = 2000;

  /** A box suppresses the less probable ones of its class whose IoU with it is higher. */
  public static final float OVERLAP = 0.5f;

  /**
   * Candidates with a higher IoU vote. With {@link #OVERLAP}, two kept boxes would move onto each
   * other.
   */
  public static final float VOTING_OVERLAP = 0.65f;

  private static final int SIDES = BoxGrid.SIDES;

  // The candidates of one class are in plain arrays, because each is compared with each winner.
  private final List<ClassBox> candidates;
  private final float[] corners;
  private final boolean[] suppressed;

  private BoxDecoder(List<ClassBox> ofClass) {
    candidates = ofClass;
    suppressed = new boolean[ofClass.size()];
    FloatBuffer all = FloatBuffer.allocate(SIDES * ofClass.size());
    for (ClassBox box : ofClass) {
      all.put((float) box.bounds().xmin()).put((float) box.bounds().ymin());
      all.put((float) box.bounds().xmax()).put((float) box.bounds().ymax());
    }
    corners = all.array();
  }

  /** Returns the boxes in fractions of the item, the most probable first. */
  static List<ClassBox> decode(BoxGrid grid, float[] outputs, int offset, double minProbability) {
    return candidates(grid, outputs, offset, minProbability).stream()
        .collect(Collectors.groupingBy(ClassBox::classIndex, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(ofClass -> new BoxDecoder(ofClass).winners().stream())
        .sorted(Comparator.comparingDouble(ClassBox::probability).reversed())
        .limit(PredictedObjects.MAX_BOXES)
        .map(box -> box.with(box.bounds().mapped(grid.frame(), BoundingBox.WHOLE)))
        .toList();
  }

  private static List<ClassBox> candidates(
      BoxGrid grid, float[] outputs, int offset, double minProbability) {
    LongStream.Builder keys = LongStream.builder();
    for (int at = 0, end = grid.distance(0, 0); at < end; at++) {
      if (outputs[offset + at] >= minProbability) {
        // The bits of positive floats have the order of their values, so these sort by probability.
        keys.add(((long) -Float.floatToRawIntBits(outputs[offset + at]) << Integer.SIZE) | at);
      }
    }
    return keys.build()
        .sorted()
        .limit(MAX_CANDIDATES)
        .mapToInt(key -> (int) key)
        .mapToObj(at ->
            new ClassBox(
                at / grid.places(),
                outputs[offset + at],
                grid.boxOf(outputs, offset, at % grid.places())))
        .toList();
  }

  private List<ClassBox> winners() {
    List<ClassBox> kept = new ArrayList<>();
    for (int i = 0; i < suppressed.length && kept.size() < PredictedObjects.MAX_BOXES; i++) {
      if (!suppressed[i]) {
        kept.add(candidates.get(i).with(suppressAndVote(i)));
      }
    }
    return kept;
  }

  private BoundingBox suppressAndVote(int winner) {
    double[] sums = new double[SIDES];
    double weights = 0;
    for (int i = 0; i < suppressed.length; i++) {
      float iou = iou(SIDES * winner, SIDES * i);
      suppressed[i] |= iou > OVERLAP;
      if (iou > VOTING_OVERLAP || i == winner) {
        double weight = candidates.get(i).probability() * candidates.get(i).probability();
        weights += weight;
        for (int side = 0; side < SIDES; side++) {
          sums[side] += weight * corners[SIDES * i + side];
        }
      }
    }
    return new BoundingBox(
        sums[0] / weights, sums[1] / weights, sums[2] / weights, sums[3] / weights);
  }

  private float iou(int a, int b) {
    if (corners[a] >= corners[b + 2]
        || corners[b] >= corners[a + 2]
        || corners[a + 1] >= corners[b + 3]
        || corners[b + 1] >= corners[a + 3]) {
      return 0;
    }
    float shared = sharedLength(a, b) * sharedLength(a + 1, b + 1);
    return shared / (area(a) + area(b) - shared);
  }

  private float sharedLength(int a, int b) {
    return Math.min(corners[a + 2], corners[b + 2]) - Math.max(corners[a], corners[b]);
  }

  private float area(int at) {
    return (corners[at + 2] - corners[at]) * (corners[at + 3] - corners[at + 1]);
  }
}
