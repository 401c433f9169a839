package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a run that count, in order.
 *
 * @param partition the partition of the metrics topic from which they come; {@code gap} events of a
 *     stream refer to it
 * @param end where live data continues; null from a master that does not know it
 */
public record MetricHistory(
    String runId,
    int partition,
    List<Metric> metrics,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LiveDataStart end) {
  public MetricHistory {
    metrics = List.copyOf(metrics);
  }
}
