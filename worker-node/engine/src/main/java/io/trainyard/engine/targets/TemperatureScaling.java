package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/** Temperature scaling (Guo et al., 2017): {@code softmax(log(probabilities) / temperature)}. */
public final class TemperatureScaling {

  public static final double MIN_TEMPERATURE = 0.1;
  public static final double MAX_TEMPERATURE = 20;

  /** This lower limit keeps logarithms finite and avoids subnormal floats. */
  public static final float MIN_PROBABILITY = 1e-30f;

  private static final int MAX_PROBABILITIES = 50_000;
  private static final int MIN_SAMPLE_SIZE = 200;
  private static final int BISECTION_STEPS = 12;

  private TemperatureScaling() {}

  public static boolean isValid(double temperature) {
    return temperature >= MIN_TEMPERATURE && temperature <= MAX_TEMPERATURE;
  }

  /** Returns new probabilities, which are more confident if the temperature is below 1. */
  public static float[] apply(float[] probabilities, double temperature) {
    float[] logits = new float[probabilities.length];
    for (int i = 0; i < logits.length; i++) {
      logits[i] =
          (float) (StrictMath.log(Math.max(probabilities[i], MIN_PROBABILITY)) / temperature);
    }
    CrossEntropyLoss.softmax(logits, 0, logits.length);
    return logits;
  }

  /**
   * Returns the temperature at which the mean confidence equals the accuracy. Unlike minimising the
   * cross-entropy, this is robust against a few very confident mistakes.
   *
   * <p>It needs at least one prediction. The accuracy is smoothed with one correct and one wrong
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
    double low = MIN_TEMPERATURE;
    double high = MAX_TEMPERATURE;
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
          apply(predictions.get((int) (i * predictions.size() / count)), temperature);
      sum += prediction[Vectors.argMax(prediction)];
    }
    return sum / count;
  }
}
