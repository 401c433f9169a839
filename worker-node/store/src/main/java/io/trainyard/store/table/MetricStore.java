package io.trainyard.store.table;

import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads stored metrics, and keeps one sample of them for each run. Blocking; thread-safe. */
public interface MetricStore {

  /** Passes on the metrics after a position that count, in order, with few of them in memory. */
  void forEachMetric(
      String runId, MetricPosition after, Counting counting, Consumer<Metric> action);

  Optional<byte[]> sample(String runId);

  void storeSample(String runId, byte[] sample);

  void deleteSample(String runId);
}
