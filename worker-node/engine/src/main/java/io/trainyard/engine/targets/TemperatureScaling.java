package io.trainyard.engine.targets;

/** Temperature scaling (Guo et al., 2017): {@code softmax(log(probabilities) / temperature)}. */
public final class TemperatureScaling {

  public static final double MIN_TEMPERATURE = 0.1;
  public static final double MAX_TEMPERATURE = 20;

  /** This lower limit keeps logarithms finite and avoids subnormal floats. */
  public static final float MIN_PROBABILITY = 1e-30f;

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
}
