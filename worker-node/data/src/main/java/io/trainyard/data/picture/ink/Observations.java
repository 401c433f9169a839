package io.trainyard.data.picture.ink;

import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The values of one property in the pictures of a dataset. Not thread-safe. */
final class Observations {
  /** A property depends on the class if a class's quartiles differ by more from those of all. */
  private static final double CLASS_TOLERANCE = 0.1;

  /** A wider spread may matter in a way that quartiles do not show. */
  private static final double MAX_SPREAD = 0.35;

  private final DoubleSummaryStatistics all = new DoubleSummaryStatistics();
  private final Map<Integer, DoubleStream.Builder> builders = new HashMap<>();
  private final Map<Integer, double[]> byClass = new HashMap<>();

  /** Adds a value that only widens the range. */
  void add(double value) {
    all.accept(value);
  }

  /** Adds a value of a training picture. Add all values before reading any result. */
  void add(double value, int label) {
    add(value);
    builders.computeIfAbsent(label, unused -> DoubleStream.builder()).add(value);
  }

  /** The range of the middle four fifths. */
  double spread() {
    double[] sorted = sorted();
    return quantile(sorted, 0.9) - quantile(sorted, 0.1);
  }

  /** The measure with a quantile as its typical value. */
  Measure measure(double typical) {
    double[] sorted = sorted();
    // Numbers and tags have no classes that could show what the label depends on.
    boolean meaningful =
        spread() > (byClass.size() > 1 ? MAX_SPREAD : CLASS_TOLERANCE)
            || byClass.values().stream().anyMatch(own -> differs(own, sorted));
    return new Measure(
        rounded(all.getMin()),
        rounded(quantile(sorted, typical)),
        rounded(all.getMax()),
        meaningful);
  }

  private static boolean differs(double[] own, double[] sorted) {
    return DoubleStream.of(0.25, 0.5, 0.75)
        .anyMatch(at -> Math.abs(quantile(own, at) - quantile(sorted, at)) > CLASS_TOLERANCE);
  }

  private double[] sorted() {
    builders.forEach((label, values) -> byClass.put(label, values.build().sorted().toArray()));
    builders.clear();
    return byClass.values().stream().flatMapToDouble(Arrays::stream).sorted().toArray();
  }

  private static double quantile(double[] sorted, double share) {
    return sorted[(int) Math.round(share * (sorted.length - 1))];
  }

  private static double rounded(double share) {
    return Math.round(Math.min(1, share) * 1000) / 1000.0;
  }
}
