package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.score.Interval;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Gives a score of boxes its 95 % interval. The objects of a picture are not independent, nor are
 * the pictures of a group, so it resamples whole groups. The same input gives the same interval.
 */
final class PictureBootstrap {
  private static final int RESAMPLES = 400;
  private static final double TAIL = 0.025;
  private static final long SEED = 1;

  private final int[] groupOfPicture;
  private final int groups;
  private final long objects;

  /** A score of pictures that each count so many times; empty if they have no objects. */
  interface WeightedScore {
    OptionalDouble of(IntUnaryOperator weightOfPicture);
  }

  /**
   * @param groupOfPicture equal numbers for pictures that are not independent
   */
  PictureBootstrap(int[] groupOfPicture, long objects) {
    int[] known = Arrays.stream(groupOfPicture).distinct().sorted().toArray();
    this.groupOfPicture =
        Arrays.stream(groupOfPicture).map(id -> Arrays.binarySearch(known, id)).toArray();
    this.groups = known.length;
    this.objects = objects;
  }

  /**
   * The resamples of a few groups, or of groups without mistakes, hardly differ. So the interval is
   * at least Wilson's for the objects, of which a few groups count only some.
   */
  Interval interval(WeightedScore score) {
    double[] scores = resampled(score);
    Arrays.sort(scores);
    int tail = (int) (TAIL * scores.length);
    Interval least =
        Interval.ofShare(
            score.of(picture -> 1).orElseThrow(),
            Math.min((double) objects, (double) groups * groups));
    return new Interval(
        Math.min(least.low(), scores[tail]),
        Math.max(least.high(), scores[scores.length - 1 - tail]));
  }

  /** Each call draws the same resamples, so the scores of two models are pairs. */
  double[] resampled(WeightedScore score) {
    Random random = new Random(SEED);
    return Stream.generate(() -> score.of(resample(random)))
        .limit(RESAMPLES)
        .flatMapToDouble(OptionalDouble::stream)
        .toArray();
  }

  private IntUnaryOperator resample(Random random) {
    int[] drawn = new int[groups];
    for (int i = 0; i < groups; i++) {
      drawn[random.nextInt(groups)]++;
    }
    return picture -> drawn[groupOfPicture[picture]];
  }
}
