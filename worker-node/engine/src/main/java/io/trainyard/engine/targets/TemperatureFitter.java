package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * Finds the temperature (see {@link TemperatureScaling}) with which answers are on average as sure
 * as they are right. Unlike the least cross-entropy, this does not depend on how sure a few
 * mistakes were.
 */
final class TemperatureFitter {

  private static final int MAX_NUMBERS = 50_000;
  private static final int MIN_ANSWERS = 200;
  private static final int HALVINGS = 12;

  private TemperatureFitter() {}

  /**
   * Takes at least one answer. One right and one wrong one are added, after Laplace's rule: a few
   * answers without a mistake do not show that there will be none.
   */
  static double fit(List<HeldOutPrediction> heldOut) {
    long right =
        heldOut.stream()
            .filter(answer -> Vectors.argMax(answer.outputs()) == answer.label()[0])
            .count();
    return reaching(
        (right + 1.0) / (heldOut.size() + 2), heldOut.stream().map(HeldOutPrediction::outputs).toList());
  }

  /**
   * The mean of several networks is less sure than each of them, but not less right. This returns
   * the temperature that makes it as sure as they are with theirs.
   */
  static double fitEnsemble(double ofOne, EnsemblePredictions answers) {
    return reaching(confidence(answers.single(), ofOne), answers.means());
  }

  /** Confidence falls as the temperature rises. */
  private static double reaching(double wanted, List<float[]> answers) {
    double low = TemperatureScaling.MIN_TEMPERATURE;
    double high = TemperatureScaling.MAX_TEMPERATURE;
    for (int i = 0; i < HALVINGS; i++) {
      double middle = Math.sqrt(low * high);
      if (confidence(answers, middle) >= wanted) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return Math.sqrt(low * high);
  }

  /** The mean probability of the best class, of evenly drawn answers if there are very many. */
  private static double confidence(List<float[]> answers, double temperature) {
    int count =
        Math.min(answers.size(), Math.max(MIN_ANSWERS, MAX_NUMBERS / answers.get(0).length));
    double sum = 0;
    for (long i = 0; i < count; i++) {
      float[] answer =
          TemperatureScaling.apply(answers.get((int) (i * answers.size() / count)), temperature);
      sum += answer[Vectors.argMax(answer)];
    }
    return sum / count;
  }
}
