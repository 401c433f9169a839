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
  private static final double SEPARATED = 1 / 3.0;

  /** They are, too, if their overlap alone leaves this share, and most labels agree. */
  private static final double HARDLY_OVERLAPPING = 0.1;

  private static final double MAX_WRONG_LABELS = 1 / 6.0;

  /** The mistakes of overlap spread over about so many times as many answers. */
  private static final int UNSURE_PER_MISTAKE = 3;

  private DoubtfulLabelThreshold() {}

  /**
   * The probability from which an answer speaks against its label. Infinite if the outcome is
   * uncertain: then even sure answers are often wrong about right labels.
   */
  static double confidentFrom(List<ClassPrediction> heldOut, double errorOfGuessing) {
    List<ClassPrediction> unsureFirst =
        heldOut.stream().sorted(Comparator.comparingDouble(ClassPrediction::ofPredicted)).toList();
    int count = heldOut.size();
    double error = errorOf(heldOut);
    double overlap = Math.max(0, error - errorOf(unsureFirst.subList(count / 2, count)));
    boolean separated =
        error <= SEPARATED * errorOfGuessing
            || (error <= MAX_WRONG_LABELS && overlap <= HARDLY_OVERLAPPING * errorOfGuessing);
    int unsure = (int) (count * Math.min(0.5, UNSURE_PER_MISTAKE * overlap));
    return separated ? unsureFirst.get(unsure).ofPredicted() : Double.POSITIVE_INFINITY;
  }

  private static double errorOf(List<ClassPrediction> answers) {
    return answers.stream().mapToDouble(ClassPrediction::error).average().orElseThrow();
  }
}
