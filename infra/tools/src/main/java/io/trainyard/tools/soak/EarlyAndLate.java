package io.trainyard.tools.soak;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A number of bytes or files early and late in a series of samples. Early is the second quarter,
 * when caches and heaps have filled, and late is the last quarter. Both values are medians.
 */
record EarlyAndLate(long early, long late) {

  /**
   * @param samples in the order of time; at least one
   */
  static <T> EarlyAndLate of(List<T> samples, ToLongFunction<T> value) {
    return new EarlyAndLate(medianOfQuarter(2, samples, value), medianOfQuarter(4, samples, value));
  }

  /**
   * How much the median changes from the third to the last quarter. It tells a value that still
   * grows at the end from one that has levelled off.
   */
  static <T> long lateChange(List<T> samples, ToLongFunction<T> value) {
    return medianOfQuarter(4, samples, value) - medianOfQuarter(3, samples, value);
  }

  private static <T> long medianOfQuarter(int quarter, List<T> samples, ToLongFunction<T> value) {
    int from = samples.size() * (quarter - 1) / 4;
    int to = Math.max(samples.size() * quarter / 4, from + 1);
    return samples.subList(from, to).stream().mapToLong(value).sorted().toArray()[(to - from) / 2];
  }
}
