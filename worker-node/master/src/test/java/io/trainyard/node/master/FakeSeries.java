package io.trainyard.node.master;

import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.node.service.Series;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Has the ranges of a run only after somebody has waited for them, as a master that has just
 * started.
 */
final class FakeSeries implements Series {
  final Map<String, Map<String, MetricRange>> stored = new HashMap<>();
  final Set<String> loaded = new HashSet<>();

  @Override
  public SeriesPage read(SeriesQuery query) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void forEachValue(SeriesQuery query, Consumer<Series.Value> action) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<String, MetricRange> ranges(String runId) {
    return loaded.contains(runId) ? stored.getOrDefault(runId, Map.of()) : Map.of();
  }

  @Override
  public void awaitRanges(Collection<String> runIds) {
    loaded.addAll(runIds);
  }
}
