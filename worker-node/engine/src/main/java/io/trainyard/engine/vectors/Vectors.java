package io.trainyard.engine.vectors;

import java.util.List;

/** Arithmetic on arrays of floats. No method changes its arguments. */
public final class Vectors {

  private Vectors() {}

  /** Returns the index of the largest value, or of the first of several equal ones. */
  public static int argMax(float[] values) {
    return argMax(values, 0, values.length);
  }

  /** Returns the argmax within a part of the array, counted from the start of that part. */
  public static int argMax(float[] values, int from, int length) {
    int best = 0;
    for (int i = 1; i < length; i++) {
      if (values[from + i] > values[from + best]) {
        best = i;
      }
    }
    return best;
  }

  /** Returns the elementwise mean of at least one vector. */
  public static float[] mean(List<float[]> vectors) {
    float[] mean = new float[vectors.get(0).length];
    for (float[] vector : vectors) {
      for (int i = 0; i < mean.length; i++) {
        mean[i] += vector[i] / vectors.size();
      }
    }
    return mean;
  }

  /** Returns the squared Euclidean distance to the point at index {@code from} of another array. */
  public static float squaredDistance(float[] point, float[] others, int from) {
    // Two sums are faster than one, because each addition waits for the one before.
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
