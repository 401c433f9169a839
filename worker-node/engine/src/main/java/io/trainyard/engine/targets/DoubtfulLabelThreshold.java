package io.trainyard.engine.targets;

import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import java.util.Comparator;
import java.util.List;

/**
 * Tells the mistakes of overlapping classes from wrong labels. The first gather where the model is
 * unsure. The second are as frequent among its surest answers as among all others.
 */
final class DoubtfulLabelThreshold {
  /** Classes are well separated if the model leaves at most this share of the error of guessing. */
  private static final double MAX_RELATIVE_ERROR = 1 / 3.0;

  /** They are, too, if their overlap alone leaves this share, and most labels agree. */
  private static final double MAX_RELATIVE_OVERLAP = 0.1;

  private static final double MAX_LABEL_NOISE = 1 / 6.0;

  /** The mistakes of overlap spread over about so many times as many answers. */
  private static final int UNSURE_PER_MISTAKE = 3;

  private DoubtfulLabelThreshold() {}

  /**
   * The probability from which an answer speaks against its label. Infinite if the outcome is
   * uncertain: then even sure answers are often wrong about right labels.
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
