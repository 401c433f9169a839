package io.trainyard.engine.vectors;

import java.util.List;

/** Arithmetic on arrays of floats. Pure. */
public final class Vectors {

  private Vectors() {}

  /** The index of the largest number; the first of equal ones. */
  public static int argMax(float[] values) {
    return argMax(values, 0, values.length);
  }

  /** The same within a part of the array, counted from its start. */
  public static int argMax(float[] values, int from, int length) {
    int best = 0;
    for (int i = 1; i < length; i++) {
      if (values[from + i] > values[from + best]) {
        best = i;
      }
    }
    return best;
  }

  /** Takes at least one vector. */
  public static float[] mean(List<float[]> vectors) {
    float[] mean = new float[vectors.get(0).length];
    for (float[] vector : vectors) {
      for (int i = 0; i < mean.length; i++) {
        mean[i] += vector[i] / vectors.size();
      }
    }
    return mean;
  }

  /** The distance of a point from the one that starts at an index of another array. */
  public static float squaredDistance(float[] point, float[] others, int from) {
    // Two sums, because each addition waits for the one before.
    float even = 0;
    float odd = 0;
    for (int i = 0; i + 1 < point.length; i += 2) {
      float first = point[i] - others[from + i];
      float second = point[i + 1] - others[from + i + 1];
      even += first * first;
      odd += second * second;
    }
    float last =
        point.length % 2 == 0 ? 0 : point[point.length - 1] - others[from + point.length - 1];
    return even + odd + last * last;
  }
}
