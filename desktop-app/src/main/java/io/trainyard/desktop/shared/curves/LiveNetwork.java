package io.trainyard.desktop.shared.curves;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The few metrics of a run's feed that carry layer statistics or findings. Thread-safe. */
public final class LiveNetwork {
  private final List<Metric.Iteration> points = new ArrayList<>();
  private Counting counting = Counting.EVERYTHING;
  private long version;

  synchronized void add(Metric.Iteration point) {
    if (point.network() != null || point.findings() != null) {
      points.add(point);
      version++;
    }
  }

  synchronized void clear() {
    points.clear();
    version++;
  }

  synchronized void recount(Counting known) {
    version += known.equals(counting) ? 0 : 1;
    counting = known;
  }

  /** Changes whenever {@link #appendTo} may give another result. */
  public synchronized long version() {
    return version;
  }

  /** Adds what has arrived since the master answered, without the iterations that were repeated. */
  public synchronized RunNetwork appendTo(RunNetwork stored) {
    long end = stored.samples().stream().mapToLong(NetworkSample::iteration).max().orElse(0);
    Map<Long, NetworkSample> samples = new TreeMap<>();
    stored.samples().forEach(sample -> samples.put(sample.iteration(), sample));
    List<Finding> findings = stored.findings();
    List<LayerView> layers = stored.layers();
    for (Metric.Iteration point : points) {
      // The steps of a script start at 0 and may go back, but none of its batches is taken back.
      ScriptData script = point.script();
      ScriptProbe probe = script == null ? null : script.probe();
      layers = probe == null ? layers : Objects.requireNonNullElse(probe.layers(), layers);
      if (script != null
          || (point.iteration() > end && counting.metric(point.attempt(), point.iteration()))) {
        Optional.ofNullable(point.network()).ifPresent(it -> samples.put(it.iteration(), it));
        findings = Objects.requireNonNullElse(point.findings(), findings);
      }
    }
    return new RunNetwork(
        stored.runId(), stored.inputShape(), layers, List.copyOf(samples.values()), findings);
  }
}
