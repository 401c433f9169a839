package io.trainyard.desktop.page.home;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.live.FeedListener;
import io.trainyard.desktop.live.SegmentMeans;
import java.util.List;

/** The latest metrics of a run and its loss history. Thread-safe. */
final class LatestRunMetrics implements FeedListener {
  private static final int MAX_LOSSES = 5_000;

  private final PointSeries losses = new PointSeries(MAX_LOSSES);
  private double score = Double.NaN;
  private double imagesPerSecond = Double.NaN;

  @Override
  public synchronized void metrics(List<Metric> points) {
    double[] usualLosses = SegmentMeans.of(points, Metric.Iteration::loss);
    int next = 0;
    for (Metric point : points) {
      if (point instanceof Metric.Iteration iteration) {
        add(iteration, usualLosses[next++]);
        imagesPerSecond = iteration.imagesPerSecond();

      } else if (point instanceof Metric.Epoch epoch && epoch.validationScore() != null) {
        score = epoch.validationScore().value();
      }
    }
  }

  private void add(Metric.Iteration point, double usualLoss) {
    long at = point.at().toEpochMilli();
    losses.add(new Point(point.attempt(), point.iteration(), at, point.loss()), usualLoss);
  }

  @Override
  public void logs(List<LogLine> lines) {
    // Home shows no log lines.
  }

  @Override
  public synchronized void reset() {
    losses.clear();
    score = Double.NaN;
    imagesPerSecond = Double.NaN;
  }

  PointSeries losses() {
    return losses;
  }

  /** The latest reported loss, at which the curve ends; NaN before the first iteration. */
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
