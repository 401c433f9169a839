package io.trainyard.engine.detection;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.ClassBox;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Turns activated outputs into boxes. The {@value #MAX_CANDIDATES} most probable pairs of a place
 * and a class are candidates, if they reach {@link PredictedObjects#MIN_THRESHOLD}. Non-maximum
 * suppression keeps up to {@link PredictedObjects#MAX_BOXES} of them. Each then becomes the mean of
 * all candidates of its class that overlap it by more than {@value #OVERLAP}, weighted by their
 * squared probabilities (box voting).
 */
public final class BoxDecoder {
  public static final int MAX_CANDIDATES = 2000;

  /** A box suppresses the less probable ones of its class whose IoU with it is higher. */
  public static final float OVERLAP = 0.5f;

  private BoxDecoder() {}

  /** Returns the boxes in fractions of the item, the most probable first. */
  static List<ClassBox> decode(BoxGrid grid, float[] outputs, int offset) {
    return candidates(grid, outputs, offset).stream()
        .collect(Collectors.groupingBy(ClassBox::classIndex, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(ofClass -> suppress(ofClass).stream())
        .sorted(Comparator.comparingDouble(ClassBox::probability).reversed())
        .limit(PredictedObjects.MAX_BOXES)
        .toList();
  }

  private static List<ClassBox> candidates(BoxGrid grid, float[] outputs, int offset) {
    // The bits of positive floats have the order of their values, so these keys sort by
    // probability.
    long[] keys =
        IntStream.range(0, grid.classes() * grid.places())
            .filter(at -> outputs[offset + at] >= PredictedObjects.MIN_THRESHOLD)
            .mapToLong(
                at -> ((long) -Float.floatToRawIntBits(outputs[offset + at]) << Integer.SIZE) | at)
            .toArray();
    Arrays.sort(keys);
    BoundingBox frame = grid.frame();
    return Arrays.stream(keys)
        .limit(MAX_CANDIDATES)
        .mapToInt(key -> (int) key)
        .mapToObj(
            at ->
                new ClassBox(
                    at / grid.places(),
                    outputs[offset + at],
                    grid.boxOf(outputs, offset, at % grid.places())
                        .mapped(frame, BoundingBox.WHOLE)))
        .toList();
  }

  private static List<ClassBox> suppress(List<ClassBox> candidates) {
    List<ClassBox> kept = new ArrayList<>();
    boolean[] suppressed = new boolean[candidates.size()];
    for (int i = 0; i < candidates.size() && kept.size() < PredictedObjects.MAX_BOXES; i++) {
      if (!suppressed[i]) {
        kept.add(candidates.get(i).with(vote(candidates.get(i).bounds(), candidates, suppressed)));
      }
    }
    return kept;
  }

  /** Returns the mean of the candidates that overlap the winner, and marks them. */
  private static BoundingBox vote(
      BoundingBox winner, List<ClassBox> candidates, boolean[] suppressed) {
    double[] sums = new double[BoxGrid.SIDES];
    double weights = 0;
    for (int i = 0; i < candidates.size(); i++) {
      BoundingBox box = candidates.get(i).bounds();
      if (winner.iou(box) > OVERLAP) {
        suppressed[i] = true;
        double weight = candidates.get(i).probability() * candidates.get(i).probability();
        weights += weight;
        sums[0] += weight * box.xmin();
        sums[1] += weight * box.ymin();
        sums[2] += weight * box.xmax();
        sums[3] += weight * box.ymax();
      }
    }
    return weights == 0
        ? winner
        : new BoundingBox(
            sums[0] / weights, sums[1] / weights, sums[2] / weights, sums[3] / weights);
  }
}
