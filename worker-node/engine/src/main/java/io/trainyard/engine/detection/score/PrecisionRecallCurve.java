package io.trainyard.engine.detection.score;

import io.trainyard.contract.internal.label.ClassBox;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** The predicted boxes of one class in all pictures, ranked by their probability. */
final class PrecisionRecallCurve {
  private static final int RECALL_POINTS = 101;
  private static final int MAX_BOXES_OF_PICTURE = 100;

  private record Ranked(int picture, double probability, boolean hit) {}

  private final List<Ranked> ranking = new ArrayList<>();

  /** The index of the picture of each labelled object. */
  private final List<Integer> objects = new ArrayList<>();

  private PrecisionRecallCurve() {}

  /** Returns a curve for each class. */
  static List<PrecisionRecallCurve> of(List<MatchedPicture> pictures, int classes) {
    List<PrecisionRecallCurve> curves =
        Stream.generate(PrecisionRecallCurve::new).limit(classes).toList();
    for (int picture = 0; picture < pictures.size(); picture++) {
      for (ClassBox object : pictures.get(picture).label().boxes()) {
        curves.get(object.classIndex()).objects.add(picture);
      }
      int[] boxes = new int[classes];
      for (MatchedPicture.Match match : pictures.get(picture).matches()) {
        ClassBox box = match.box();
        if (boxes[box.classIndex()]++ < MAX_BOXES_OF_PICTURE) {
          curves
              .get(box.classIndex())
              .ranking
              .add(new Ranked(picture, box.probability(), match.isHit()));
        }
      }
    }
    curves.forEach(PrecisionRecallCurve::rank);
    return curves;
  }

  /** Returns the mean over the classes that have objects; empty if none has. */
  static OptionalDouble mean(List<PrecisionRecallCurve> curves, IntUnaryOperator weightOfPicture) {
    return curves.stream()
        .flatMapToDouble(curve -> curve.averagePrecision(weightOfPicture).stream())
        .average();
  }

  /**
   * Returns the mean of the interpolated precision at the recall points; empty without objects.
   *
   * @param weightOfPicture how often each picture counts
   */
  OptionalDouble averagePrecision(IntUnaryOperator weightOfPicture) {
    double total = objects.stream().mapToInt(weightOfPicture::applyAsInt).sum();
    if (total == 0) {
      return OptionalDouble.empty();
    }
    double[] precision = new double[RECALL_POINTS];
    int point = 0;
    double hits = 0;
    double boxes = 0;
    for (Ranked box : ranking) {
      int weight = weightOfPicture.applyAsInt(box.picture);
      boxes += weight;
      if (box.hit && weight > 0) {
        hits += weight;
        // The product rounds as the recall points of pycocotools do, and a quotient would not.
        while (point + 1 < RECALL_POINTS && (point + 1) * 0.01 <= hits / total) {
          point++;
        }
        precision[point] = Math.max(precision[point], hits / boxes);
      }
    }
    for (int i = RECALL_POINTS - 2; i >= 0; i--) {
      precision[i] = Math.max(precision[i], precision[i + 1]);
    }
    return Arrays.stream(precision).average();
  }

  /** Sorts the boxes, and drops those after the last hit, which change no precision. */
  private void rank() {
    ranking.sort(Comparator.comparingDouble(Ranked::probability).reversed());
    while (!ranking.isEmpty() && !ranking.get(ranking.size() - 1).hit) {
      ranking.remove(ranking.size() - 1);
    }
  }
}
