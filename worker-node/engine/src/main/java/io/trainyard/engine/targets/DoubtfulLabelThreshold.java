package io.trainyard.engine.targets;

import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import java.util.Comparator;
import java.util.List;

/**
 * Distinguishes label noise from the mistakes that overlapping classes cause. Mistakes from overlap
 * are concentrated where the model has low confidence, whereas wrong labels are equally frequent at
 * every confidence.
 */
final class DoubtfulLabelThreshold {
  /**
   * Classes count as well separated if the error rate is at most this fraction of the baseline's.
   */
  private static final double MAX_RELATIVE_ERROR = 1 / 3.0;

  /**
   * They also count as well separated if overlap alone causes at most this fraction of the
   * baseline's error rate, and most labels agree with the model.
   */
  private static final double MAX_RELATIVE_OVERLAP = 0.1;

  private static final double MAX_LABEL_NOISE = 1 / 6.0;

  /**
   * For each mistake from overlap, about this many of the least confident predictions are ignored.
   */
  private static final int UNSURE_PER_MISTAKE = 3;

  private DoubtfulLabelThreshold() {}

  /**
   * Returns the probability from which a wrong prediction suggests a wrong label. It is infinite if
   * the classes overlap much, because then even confident predictions often miss correct labels.
   */
  static double minConfidence(List<ClassPrediction> heldOut, double baselineError) {
    List<ClassPrediction> byConfidence =
        heldOut.stream().sorted(Comparator.comparingDouble(ClassPrediction::ofPredicted)).toList();
    int count = heldOut.size();
    double error = errorRate(heldOut);
    double overlapError = Math.max(0, error - errorRate(byConfidence.subList(count / 2, count)));
    boolean separated =
        error <= MAX_RELATIVE_ERROR * baselineError
            || (error <= MAX_LABEL_NOISE && overlapError <= MAX_RELATIVE_OVERLAP * baselineError);
    int unsureCount = (int) (count * Math.min(0.5, UNSURE_PER_MISTAKE * overlapError));
    return separated ? byConfidence.get(unsureCount).ofPredicted() : Double.POSITIVE_INFINITY;
  }

  private static double errorRate(List<ClassPrediction> predictions) {
    return predictions.stream().mapToDouble(ClassPrediction::error).average().orElseThrow();
  }
}
