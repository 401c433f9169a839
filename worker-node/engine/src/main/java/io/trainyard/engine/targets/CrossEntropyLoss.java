package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;

/**
 * The softmax and its cross-entropy loss, {@code -sum(target * log(softmax(logits)))}. It uses
 * StrictMath, which gives the same bits on every computer.
 */
public final class CrossEntropyLoss {
  /** As in DL4J, this keeps the loss finite if the actual class has probability 0. */
  private static final double MIN_PROBABILITY = 1e-10;

  /** Smaller gradients change nothing, and their products would be slow subnormal floats. */
  private static final float MIN_GRADIENT = 1e-12f;

  private CrossEntropyLoss() {}

  /** Replaces the logits of one item, which start at the offset, with their softmax. */
  public static void softmax(float[] logits, int offset, int classCount) {
    float max = logits[offset + Vectors.argMax(logits, offset, classCount)];
    float sum = 0;
    for (int i = offset; i < offset + classCount; i++) {
      float shifted = logits[i] - max;
      // The call is slow, and with two classes this skips every other one.
      logits[i] = shifted == 0 ? 1 : (float) StrictMath.exp(shifted);
      sum += logits[i];
    }
    for (int i = offset; i < offset + classCount; i++) {
      logits[i] /= sum;
    }
  }

  /** Returns the loss of an item whose actual class has this probability. */
  static double loss(float probability) {
    return -StrictMath.log(Math.max(probability, MIN_PROBABILITY));
  }

  /**
   * Returns the weighted loss of one item, and replaces its probabilities with the gradient with
   * respect to the logits, which is {@code weight * (probability - target)}.
   */
  static double lossAndGradient(
      float[] probabilities, int classCount, int actualClass, float labelSmoothing, float weight) {
    double loss = weight * (1 - labelSmoothing) * loss(probabilities[actualClass]);
    for (int i = 0; labelSmoothing > 0 && i < classCount; i++) {
      loss += weight * labelSmoothing / classCount * loss(probabilities[i]);
      probabilities[i] -= labelSmoothing / classCount;
    }
    probabilities[actualClass] -= 1 - labelSmoothing;
    for (int i = 0; i < classCount; i++) {
      probabilities[i] = Math.abs(probabilities[i]) < MIN_GRADIENT ? 0 : weight * probabilities[i];
    }
    return loss;
  }
}
