package io.trainyard.desktop.page.overview;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.live.FeedListener;
import io.trainyard.desktop.live.SegmentMeans;
import java.util.Arrays;
import java.util.List;

/** The latest metrics of a run and its loss history. Thread-safe. */
final class LatestRunMetrics implements FeedListener {
  private static final int MAX_LOSSES = 5_000;

  /** Number of values in the small curve. */
  private static final int CURVE_VALUES = 120;

  private final PointSeries losses = new PointSeries(MAX_LOSSES);
  private double score = Double.NaN;
  private double imagesPerSecond = Double.NaN;
  private double progress = Double.NaN;

  @Override
  public synchronized void metrics(List<Metric> points) {
    double[] usualLosses = SegmentMeans.of(points, Metric.Iteration::loss);
    int next = 0;
    for (Metric point : points) {
      if (point instanceof Metric.Iteration iteration) {
        add(iteration, usualLosses[next++]);
        imagesPerSecond = iteration.imagesPerSecond();
        progress = (double) iteration.iteration() / Math.max(1, iteration.totalIterations());
      } else if (point instanceof Metric.Epoch epoch && epoch.validationScore() != null) {
        score = epoch.validationScore().value();
      }
    }
  }

  /** Progress at the latest iteration, 0 to 1; NaN before the first. */
  synchronized double progress() {
    return progress;
  }

  private void add(Metric.Iteration point, double usualLoss) {
    if (Double.isFinite(point.loss())) {
      long at = point.at().toEpochMilli();
      losses.add(new Point(point.attempt(), point.iteration(), at, point.loss()), usualLoss);
    }
  }

  @Override
  public void logs(List<LogLine> lines) {
    // The overview shows no log lines.
  }

  @Override
  public synchronized void reset() {
    losses.clear();
    score = Double.NaN;
    imagesPerSecond = Double.NaN;
    progress = Double.NaN;
  }

  /** The means of the losses in sections of the run that have the same length. */
  double[] losses() {
    List<Point> points = losses.averagedPoints();
    if (points.size() <= 1) {
      return points.stream().mapToDouble(Point::value).toArray();
    }
    long first = points.get(0).iteration();
    double length = points.get(points.size() - 1).iteration() - first + 1.0;
    double[] sums = new double[CURVE_VALUES];
    int[] counts = new int[CURVE_VALUES];
    for (Point point : points) {
      int section = (int) ((point.iteration() - first) / length * CURVE_VALUES);
      sums[section] += point.value();
      counts[section]++;
    }
    // The sections of a short run may have no point.
    double[] means = new double[CURVE_VALUES];
    int size = 0;
    for (int i = 0; i < CURVE_VALUES; i++) {
      if (counts[i] > 0) {
        means[size++] = sums[i] / counts[i];
      }
    }
    return Arrays.copyOf(means, size);
  }

  /** NaN before the first iteration. */
  double loss() {
    Point last = losses.last();
    return last == null ? Double.NaN : last.value();
  }

  /** Validation score of the latest epoch; NaN before the first. */
  synchronized double score() {
    return score;
  }

  synchronized double imagesPerSecond() {
    return imagesPerSecond;
  }
}
