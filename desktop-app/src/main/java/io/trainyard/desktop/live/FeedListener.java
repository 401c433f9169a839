package io.trainyard.desktop.live;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.List;

/**
 * Receives the metrics and log lines of a run in batches, those of an attempt in order. The older
 * metrics of a long run are a selection from which a chart looks the same. Each record comes once,
 * except that the last metrics of the history may come again before the first new ones. One thread
 * of the feed at a time calls it.
 */
public interface FeedListener {
  void metrics(List<Metric> points);

  /**
   * Receives the curves of a script, which the metrics of its history lack, before those metrics.
   */
  default void series(RunSeries series, List<Metric> history) {}

  void logs(List<LogLine> lines);

  /** Discard everything: the next records start at the beginning of the run. */
  void reset();
}
