package io.trainyard.contract.score;

import io.trainyard.contract.codec.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * For two classes: what happens if an item gets the second class from some probability on. The
 * points draw the ROC curve (recall over false positive rate) and the precision-recall curve.
 *
 * @param positive name of the rarer class; of two equally frequent ones, the second
 * @param thresholdClass name of the second class, whose probability the thresholds limit
 * @param rocArea area under the ROC curve: 0.5 for guessing, 1 at best
 * @param averagePrecision area under the precision-recall curve
 * @param points by rising threshold, among them every hundredth from 0 to 1
 */
public record ThresholdCurve(
    String positive,
    String thresholdClass,
    double rocArea,
    double averagePrecision,
    List<Point> points) {

  public ThresholdCurve {
    points = List.copyOf(points);
  }

  /** The point whose threshold is closest to this one; throws if there are no points. */
  public Point nearest(double threshold) {
    return points.stream()
        .min(Comparator.comparingDouble(point -> Math.abs(point.threshold() - threshold)))
        .orElseThrow();
  }

  /** What a threshold does, in English, with the figures of the nearest point. */
  public String sentence(double threshold) {
    Point at = nearest(threshold);
    return String.format(
        Locale.ROOT,
        "The model answers \"%s\" from a probability of %s on. It answers \"%s\" for %.0f %% of the items of that class (recall)%s.",
        thresholdClass,
        Words.number(threshold, 6),
        positive,
        100 * at.recall(),
        at.givesPositive()
            ? ", and is then right in "
                + Math.round(100 * at.precision())
                + " % of the cases (precision)"
            : "");
  }

  /**
   * The result of one threshold.
   *
   * @param precision of the positive class, like the recall; 1 if no item gets it
   */
  public record Point(
      double threshold,
      double precision,
      double recall,
      double falsePositiveRate,
      double accuracy) {
    /** Returns whether any item gets the positive class; otherwise the precision means nothing. */
    public boolean givesPositive() {
      return recall > 0 || falsePositiveRate > 0;
    }

    /** Returns the number of true positives, given the figures of both classes. */
    public long found(List<ClassFigures> classes) {
      return Math.round(recall * classes.stream().mapToLong(ClassFigures::items).min().orElse(0));
    }

    /** Returns the number of false positives. */
    public long falseAlarms(List<ClassFigures> classes) {
      return Math.round(
          falsePositiveRate * classes.stream().mapToLong(ClassFigures::items).max().orElse(0));
    }
  }
}
