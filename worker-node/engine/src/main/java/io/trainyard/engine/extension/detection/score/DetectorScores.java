package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.detection.DetectionRates;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Interval;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** What a detector finds in held-out pictures, of which at least one must have an object. */
public final class DetectorScores {
  private final List<String> classNames;
  private final double threshold;
  private final List<ItemPosition> positions;
  private final List<MatchedPicture> withAllBoxes;
  private final List<MatchedPicture> atThreshold;
  private final List<PrecisionRecallCurve> curves;

  /**
   * @param threshold the lowest probability of a box that the model reports. The average precisions
   *     do not depend on it
   */
  public DetectorScores(
      List<HeldOutPrediction> heldOut, List<String> classNames, double threshold) {
    this.classNames = classNames;
    this.threshold = threshold;
    this.positions = heldOut.stream().map(HeldOutPrediction::position).toList();
    this.withAllBoxes = heldOut.stream().map(MatchedPicture::of).toList();
    this.atThreshold = withAllBoxes.stream().map(picture -> picture.from(threshold)).toList();
    this.curves = PrecisionRecallCurve.of(withAllBoxes, classNames.size());
  }

  /**
   * Returns the mAP50 with its interval, and the rates at the threshold.
   *
   * @param groupOf gives pictures that are not independent the same number
   */
  public Estimate estimate(ToIntFunction<ItemPosition> groupOf) {
    long objects = sum(MatchedPicture::objects);
    PictureBootstrap bootstrap =
        new PictureBootstrap(positions.stream().mapToInt(groupOf).toArray(), objects);
    Interval map50 = bootstrap.interval(weights -> PrecisionRecallCurve.mean(curves, weights));
    Interval recall = bootstrap.interval(recall());
    DetectionRates rates =
        new DetectionRates(
            MeanAveragePrecision.map50to95(withAllBoxes, classNames.size()),
            threshold,
            objects,
            sum(MatchedPicture::found),
            sum(MatchedPicture::invented),
            recall.low(),
            recall.high());
    return Estimate.of(
            ScoreMetric.ACCURACY.word(),
            PrecisionRecallCurve.mean(curves, picture -> 1).orElseThrow(),
            map50.low(),
            map50.high(),
            /* baseline= */ 0,
            positions.size(),
            null,
            null)
        .withBoxes(rates);
  }

  /** Returns a row for each class, whose items are its objects. */
  public List<ClassFigures> classes() {
    long[] objects = new long[classNames.size()];
    long[] found = new long[objects.length];
    long[] predicted = new long[objects.length];
    for (MatchedPicture picture : atThreshold) {
      picture.label().boxes().forEach(object -> objects[object.classIndex()]++);
      for (MatchedPicture.Match match : picture.matches()) {
        predicted[match.box().classIndex()]++;
        found[match.box().classIndex()] += match.isHit() ? 1 : 0;
      }
    }
    List<ClassFigures> rows = new ArrayList<>();
    for (int i = 0; i < objects.length; i++) {
      ClassFigures row =
          ClassFigures.of(new ClassAccuracy(classNames.get(i), objects[i], found[i], predicted[i]));
      rows.add(
          objects[i] == 0
              ? row
              : row.withAp50(curves.get(i).averagePrecision(picture -> 1).orElseThrow()));
    }
    return rows;
  }

  /** Returns the pictures with the most missed objects and false positives, the worst first. */
  public ItemPage mistakes() {
    return new MistakeGallery(classNames).of(positions, atThreshold);
  }

  /** Returns how many of the labelled objects that pass a test there are, and are found. */
  public Recall recallOf(Predicate<ClassBox> test) {
    long objects = sum(picture -> picture.label().boxes().stream().filter(test).count());
    return new Recall(
        objects, objects - sum(picture -> picture.missed().stream().filter(test).count()));
  }

  /** So many of so many objects were found. */
  public record Recall(long objects, long found) {
    public double value() {
      return objects == 0 ? 0 : (double) found / objects;
    }
  }

  private PictureBootstrap.WeightedScore recall() {
    int[] objects = atThreshold.stream().mapToInt(MatchedPicture::objects).toArray();
    int[] found = atThreshold.stream().mapToInt(MatchedPicture::found).toArray();
    return weights -> {
      double all = weightedSum(objects, weights);
      return all == 0
          ? OptionalDouble.empty()
          : OptionalDouble.of(weightedSum(found, weights) / all);
    };
  }

  private static double weightedSum(int[] counts, IntUnaryOperator weights) {
    return IntStream.range(0, counts.length).map(i -> counts[i] * weights.applyAsInt(i)).sum();
  }

  private long sum(ToLongFunction<MatchedPicture> count) {
    return atThreshold.stream().mapToLong(count).sum();
  }
}
