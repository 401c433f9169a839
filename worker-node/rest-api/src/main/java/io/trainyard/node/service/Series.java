package io.trainyard.node.service;

import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/** The curves of runs by name. Thread-safe; failures are TrainyardExceptions. */
public interface Series {
  /** A logged value, with its place on the x axis that was asked for. */
  record Value(String runId, long step, double seconds, double x, double value) {}

  /** Blocks. Throws RUN_NOT_FOUND if one of the runs does not exist. */
  SeriesPage read(SeriesQuery query);

  /** As {@link #read}, but passes on every value in the range, in the logged order. */
  void forEachValue(SeriesQuery query, Consumer<Value> action);

  /**
   * The metrics of a run, in the order of their first values. Never blocks: it is empty until the
   * run is loaded, and can be a few seconds behind.
   */
  Map<String, MetricRange> ranges(String runId);

  /** Brings the {@link #ranges} of these runs up to date. Fails as unavailable after 10 s. */
  void awaitRanges(Collection<String> runIds);
}
