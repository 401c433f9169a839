package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.internal.label.ClassBox;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The predicted boxes of one class in all pictures, ranked by their probability. */
final class PrecisionRecallCurve {
  private static final int RECALL_POINTS = 101;
  private static final int MAX_BOXES_OF_PICTURE = 100;

  private record Ranked(int picture, double probability, boolean hit) {}

  // These are arrays, because a bootstrap reads them hundreds of times.
  private final int[] pictureOfObject;
  private final int[] pictureOfBox;
  private final BitSet hits = new BitSet();

  private PrecisionRecallCurve(IntStream objects, Stream<Ranked> boxes) {
    List<Ranked> ranking =
        boxes.sorted(Comparator.comparingDouble(Ranked::probability).reversed()).toList();
    pictureOfObject = objects.toArray();
    pictureOfBox = ranking.stream().mapToInt(Ranked::picture).toArray();
    IntStream.range(0, ranking.size()).filter(rank -> ranking.get(rank).hit).forEach(hits::set);
  }

  /** Returns a curve for each class. */
  static List<PrecisionRecallCurve> of(List<MatchedPicture> pictures, int classes) {
    List<IntStream.Builder> objects = Stream.generate(IntStream::builder).limit(classes).toList();
    List<Stream.Builder<Ranked>> boxes =
        Stream.generate(Stream::<Ranked>builder).limit(classes).toList();
    for (int picture = 0; picture < pictures.size(); picture++) {
      for (ClassBox object : pictures.get(picture).label().boxes()) {
        objects.get(object.classIndex()).add(picture);
      }
      int[] counts = new int[classes];
      for (MatchedPicture.Match match : pictures.get(picture).all()) {
        ClassBox box = match.box();
        if (counts[box.classIndex()]++ < MAX_BOXES_OF_PICTURE && !match.ignored()) {
          boxes.get(box.classIndex()).add(new Ranked(picture, box.probability(), match.isHit()));
        }
      }
    }
    return IntStream.range(0, classes)
        .mapToObj(i -> new PrecisionRecallCurve(objects.get(i).build(), boxes.get(i).build()))
        .toList();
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
    double objects = Arrays.stream(pictureOfObject).map(weightOfPicture).sum();
    if (objects == 0) {
      return OptionalDouble.empty();
    }
    double[] precision = bestPrecisions(weightOfPicture, objects);
    for (int i = RECALL_POINTS - 2; i >= 0; i--) {
      precision[i] = Math.max(precision[i], precision[i + 1]);
    }
    return Arrays.stream(precision).average();
  }

  /** Returns the best precision between each recall point and the next one. */
  private double[] bestPrecisions(IntUnaryOperator weightOfPicture, double objects) {
    double[] precision = new double[RECALL_POINTS];
    int point = 0;
    long found = 0;
    long boxes = 0;
    for (int rank = 0, end = hits.length(); rank < end; rank++) {
      int weight = weightOfPicture.applyAsInt(pictureOfBox[rank]);
      boxes += weight;
      if (hits.get(rank) && weight > 0) {
        found += weight;
        // The product rounds as the recall points of pycocotools do, and a quotient would not.
        while (point + 1 < RECALL_POINTS && (point + 1) * 0.01 <= found / objects) {
          point++;
        }
        precision[point] = Math.max(precision[point], (double) found / boxes);
      }
    }
    return precision;
  }
}
