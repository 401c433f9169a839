package io.trainyard.data.copies;

import java.util.List;

public final class UnitVectors {
  /** A shorter vector has only rounding errors. */
  private static final double SHORTEST = 1e-3;

  private UnitVectors() {}

  /** Needs an even length. It keeps two sums, because each addition waits for the one before. */
  static float dot(float[] first, float[] second) {
    float even = 0;
    float odd = 0;
    for (int i = 0; i < first.length; i += 2) {
      even += first[i] * second[i];
      odd += first[i + 1] * second[i + 1];
    }
    return even + odd;
  }

  /**
   * Makes a vector orthogonal to these unit vectors and gives it the length 1 or 0, in place
   * (Gram-Schmidt).
   */
  public static float[] normalised(float[] vector, List<float[]> basis) {
    for (float[] other : basis) {
      float shared = dot(vector, other);
      for (int i = 0; i < vector.length; i++) {
        vector[i] -= shared * other[i];
      }
    }
    float length = (float) Math.sqrt(dot(vector, vector));
    for (int i = 0; i < vector.length; i++) {
      vector[i] = length < SHORTEST ? 0 : vector[i] / length;
    }
    return vector;
  }
}
