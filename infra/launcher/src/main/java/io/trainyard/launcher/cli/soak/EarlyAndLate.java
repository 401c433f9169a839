package io.trainyard.launcher.cli.soak;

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
    int count = samples.size();
    return new EarlyAndLate(
        median(samples.subList(count / 4, Math.max(count / 2, count / 4 + 1)), value),
        median(samples.subList(count * 3 / 4, count), value));
  }

  private static <T> long median(List<T> samples, ToLongFunction<T> value) {
    return samples.stream().mapToLong(value).sorted().toArray()[samples.size() / 2];
  }
}
