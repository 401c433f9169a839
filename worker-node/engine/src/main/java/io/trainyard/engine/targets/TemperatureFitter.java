package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * Fits the temperature of {@link TemperatureScaling} so that the mean confidence equals the
 * accuracy. Unlike minimising the cross-entropy, this is robust against a few very confident
 * mistakes.
 */
final class TemperatureFitter {

  private static final int MAX_PROBABILITIES = 50_000;
  private static final int MIN_SAMPLE_SIZE = 200;
  private static final int BISECTION_STEPS = 12;

  private TemperatureFitter() {}

  /**
   * Needs at least one prediction. The accuracy is smoothed with one correct and one wrong
   * prediction (Laplace's rule), because a few items without a mistake do not prove an accuracy of
   * 100 %.
   */
  static double fit(List<HeldOutPrediction> heldOut) {
    long correct =
        heldOut.stream()
            .filter(prediction -> Vectors.argMax(prediction.outputs()) == prediction.label()[0])
            .count();
    return temperatureFor(
        (correct + 1.0) / (heldOut.size() + 2),
        heldOut.stream().map(HeldOutPrediction::outputs).toList());
  }

  /**
   * Returns the temperature that makes an ensemble as confident as its calibrated members.
   * Averaging lowers the confidence, but not the accuracy.
   */
  static double fitEnsemble(double singleTemperature, EnsemblePredictions predictions) {
    return temperatureFor(
        meanConfidence(predictions.single(), singleTemperature), predictions.means());
  }

  /** Bisects on a logarithmic scale. The confidence falls as the temperature rises. */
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

  /** Returns the mean probability of the predicted class. Large inputs are sampled evenly. */
  private static double meanConfidence(List<float[]> predictions, double temperature) {
    int count =
        Math.min(
            predictions.size(),
            Math.max(MIN_SAMPLE_SIZE, MAX_PROBABILITIES / predictions.get(0).length));
    double sum = 0;
    for (long i = 0; i < count; i++) {
      float[] prediction =
          TemperatureScaling.apply(
              predictions.get((int) (i * predictions.size() / count)), temperature);
      sum += prediction[Vectors.argMax(prediction)];
    }
    return sum / count;
  }
}
