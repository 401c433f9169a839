package io.trainyard.store.table;

import io.trainyard.contract.telemetry.Metric;

/** The position of a metric in the history of its run, which is sorted by attempt and sequence. */
public record MetricPosition(int attempt, long sequence) {
  public static final MetricPosition START = new MetricPosition(Integer.MIN_VALUE, 0);

  public static MetricPosition of(Metric metric) {
    return new MetricPosition(metric.attempt(), metric.sequence());
  }

  public boolean isBefore(Metric metric) {
    return attempt < metric.attempt()
        || (attempt == metric.attempt() && sequence < metric.sequence());
  }
}
