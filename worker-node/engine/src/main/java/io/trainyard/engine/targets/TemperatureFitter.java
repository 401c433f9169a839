package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * Finds the temperature (see {@link TemperatureScaling}) with which answers are on average as sure
 * as they are right. Unlike the least cross-entropy, this does not depend on how sure a few
 * mistakes were.
 */
final class TemperatureFitter {

  private static final int MAX_PROBABILITIES = 50_000;
  private static final int MIN_SAMPLE_SIZE = 200;
  private static final int BISECTION_STEPS = 12;

  private TemperatureFitter() {}

  /**
   * Takes at least one answer. One right and one wrong one are added, after Laplace's rule: a few
   * answers without a mistake do not show that there will be none.
   */
  static double fit(List<HeldOutPrediction> heldOut) {
    long correct =
        heldOut.stream()
            .filter(prediction -> Vectors.argMax(prediction.outputs()) == prediction.label()[0])
            .count();
    return temperatureFor(
        (correct + 1.0) / (heldOut.size() + 2), heldOut.stream().map(HeldOutPrediction::outputs).toList());
  }

  /**
   * The mean of several networks is less sure than each of them, but not less right. This returns
   * the temperature that makes it as sure as they are with theirs.
   */
  static double fitEnsemble(double singleTemperature, EnsemblePredictions predictions) {
    return temperatureFor(meanConfidence(predictions.single(), singleTemperature), predictions.means());
  }

  /** Confidence falls as the temperature rises. */
  private static double temperatureFor(double meanConfidence, List<float[]> predictions) {
    double low = TemperatureScaling.MIN_TEMPERATURE;
    double high = TemperatureScaling.MAX_TEMPERATURE;
    for (int i = 0; i < BISECTION_STEPS; i++) {
      double middle = Math.sqrt(low * high);
      if (meanConfidence(predictions, middle) >= meanConfidence) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return Math.sqrt(low * high);
  }

  /** The mean probability of the best class, of evenly drawn answers if there are very many. */
  private static double meanConfidence(List<float[]> predictions, double temperature) {
    int count =
        Math.min(predictions.size(), Math.max(MIN_SAMPLE_SIZE, MAX_PROBABILITIES / predictions.get(0).length));
    double sum = 0;
    for (long i = 0; i < count; i++) {
      float[] prediction =
          TemperatureScaling.apply(predictions.get((int) (i * predictions.size() / count)), temperature);
      sum += prediction[Vectors.argMax(prediction)];
    }
    return sum / count;
  }
}
