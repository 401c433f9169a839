package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptPoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides between the sources of one run. A metric belongs to the source that logs it first,
 * because a script with two loggers would otherwise get each point twice. The script's own settings
 * replace its arguments. Thread-safe.
 */
final class Precedence {
  /** The source that reports the script's arguments as its settings. */
  private static final String MODEL = "model";

  private final Map<String, String> owners = new HashMap<>();
  private final Set<String> ownSettings = new HashSet<>();
  private final BatchCutter batches;

  Precedence(BatchCutter batches) {
    this.batches = batches;
  }

  void add(String source, ScriptBatch batch) {
    if (batch.config() != null) {
      batch.config().forEach((name, value) -> set(source, name, value));
    }
    batch.points().forEach(point -> add(source, point));
    batch.media().forEach(item -> add(source, item));
    batches.addMeasurement(batch.network(), batch.probe());
  }

  void add(String source, ScriptPoint point) {
    if (point.values().keySet().stream().allMatch(name -> owns(source, name))) {
      batches.add(point);
      return;
    }
    Map<String, Double> values = new LinkedHashMap<>(point.values());
    values.keySet().removeIf(name -> !owns(source, name));
    if (!values.isEmpty()) {
      batches.add(new ScriptPoint(point.step(), point.at(), values));
    }
  }

  void add(String source, ScriptMedia item) {
    if (owns(source, item.name())) {
      batches.add(item);
    }
  }

  synchronized void set(String source, String name, String value) {
    if (!source.equals(MODEL) && ownSettings.size() < ScriptLimits.MAX_SETTINGS) {
      ownSettings.add(name);
    }
    if (!source.equals(MODEL) || !ownSettings.contains(name)) {
      batches.set(name, value);
    }
  }

  private synchronized boolean owns(String source, String name) {
    String owner = owners.get(name);
    if (owner == null && owners.size() < ScriptLimits.MAX_NAMES) {
      owners.put(name, source);
    }
    return owner == null || owner.equals(source);
  }
}
