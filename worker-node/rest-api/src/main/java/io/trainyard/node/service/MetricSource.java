package io.trainyard.node.service;

import io.trainyard.contract.telemetry.LiveDataStart;
import io.trainyard.contract.telemetry.Metric;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a run that count, in order. They are read while they are passed on, because those
 * of a long run do not fit into memory.
 *
 * @param partition the partition of the metrics topic from which they come
 * @param version identifies these metrics; null if others may follow
 * @param end where live data continues; null while unknown
 * @param reader passes on each metric; blocks
 */
public record MetricSource(
    String runId,
    int partition,
    @Nullable String version,
    @Nullable LiveDataStart end,
    Consumer<Consumer<Metric>> reader) {
  public void forEach(Consumer<Metric> action) {
    reader.accept(action);
  }
}
