package io.trainyard.node.history;

import io.trainyard.contract.telemetry.MetricRange;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;

/** The bounds of the values, steps and times of one or more logged points. */
record SeriesExtent(MetricRange range, Bounds bounds) {
  record Bounds(long minStep, long maxStep, long minAt, long maxAt) {
    Bounds and(Bounds other) {
      return new Bounds(
          Math.min(minStep, other.minStep),
          Math.max(maxStep, other.maxStep),
          Math.min(minAt, other.minAt),
          Math.max(maxAt, other.maxAt));
    }

    Bounds shifted(long millis) {
      return new Bounds(minStep, maxStep, minAt + millis, maxAt + millis);
    }
  }

  static SeriesExtent of(List<SeriesPoint> points) {
    LongSummaryStatistics steps = new LongSummaryStatistics();
    LongSummaryStatistics times = new LongSummaryStatistics();
    DoubleSummaryStatistics finite = new DoubleSummaryStatistics();
    for (SeriesPoint point : points) {
      steps.accept(point.step());
      times.accept(point.at());
      if (Double.isFinite(point.value())) {
        finite.accept(point.value());
      }
    }
    double lowest = finite.getCount() == 0 ? Double.NaN : finite.getMin();
    double highest = finite.getCount() == 0 ? Double.NaN : finite.getMax();
    return new SeriesExtent(
        new MetricRange(points.size(), points.getLast().value(), lowest, highest),
        new Bounds(steps.getMin(), steps.getMax(), times.getMin(), times.getMax()));
  }

  SeriesExtent and(SeriesExtent later) {
    MetricRange next = later.range;
    // These comparisons are false for NaN.
    boolean lower = Double.isNaN(range.lowest()) || next.lowest() < range.lowest();
    boolean higher = Double.isNaN(range.highest()) || next.highest() > range.highest();
    return new SeriesExtent(
        new MetricRange(
            range.count() + next.count(),
            next.last(),
            (lower ? next : range).lowest(),
            (higher ? next : range).highest()),
        bounds.and(later.bounds));
  }
}
