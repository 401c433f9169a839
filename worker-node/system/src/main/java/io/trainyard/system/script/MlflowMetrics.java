package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptPoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Turns MLflow's metrics into points. Its clients do not tell their rank, so where ranks share a
 * run, each metric belongs to the first that logs it, and copies are left out. Not thread-safe.
 */
final class MlflowMetrics {
  /** So many values of a command can be read back. */
  private static final int MAX_HISTORY = 100_000;

  /** One value, in MLflow's fields. */
  record Value(String key, double value, long timestamp, long step) {}

  private record Curve(String owner, Value last, boolean counted) {}

  private final Map<String, Curve> curves = new LinkedHashMap<>();
  private final Map<String, String> ended = new HashMap<>();

  /** Ranks can also share one run, which each of them then resumes. */
  private final Set<String> resumed = new HashSet<>();

  private final Set<Value> history = new LinkedHashSet<>();
  private final AtomicInteger remembered;
  private final RelayedRun target;
  private final boolean ranks;
  private boolean forgets;

  /** All runs of a command share {@code remembered}, the number of values in their histories. */
  MlflowMetrics(RelayedRun target, boolean ranks, AtomicInteger remembered) {
    this.target = target;
    this.ranks = ranks;
    this.remembered = remembered;
  }

  void log(String run, JsonNode metric) {
    Value value = parse(metric);
    Curve curve = curves.get(value.key());
    // To link a value to a model, MLflow logs it again.
    if (metric.has("model_id") && history.contains(value)) {
      return;
    } else if (curve != null && isCopy(run, value, curve)) {
      target.sender().notice("Several ranks log the same metric, so the first counts.");
    } else {
      add(run, value, curve);
      forgets = remembered.get() >= MAX_HISTORY;
      if (!forgets && history.add(value)) {
        remembered.incrementAndGet();
      }
    }
  }

  /** Never refuses, because {@code log_model} asks for it. */
  List<Value> history(String key) {
    if (forgets) {
      target
          .sender()
          .notice("MLflow can read back only the first 100,000 values. The run has them all.");
    }
    return history.stream().filter(value -> value.key().equals(key)).toList();
  }

  private boolean isCopy(String run, Value value, Curve curve) {
    return !curve.owner().equals(run)
        || (ranks && resumed.contains(run) && value.step() <= curve.last().step());
  }

  /** MLflow sends 0 for a missing step, which would put a whole curve on one spot. */
  private void add(String run, Value given, @Nullable Curve curve) {
    boolean counted = given.step() == 0 && (curve == null || curve.counted());
    long step = counted && curve != null ? curve.last().step() + 1 : given.step();
    if (curves.size() < ScriptLimits.MAX_NAMES || curves.containsKey(given.key())) {
      Value value = new Value(given.key(), given.value(), given.timestamp(), step);
      curves.put(given.key(), new Curve(run, value, counted));
    }
    target
        .precedence()
        .add(
            MlflowRoutes.SOURCE,
            new ScriptPoint(step, given.timestamp(), Map.of(given.key(), given.value())));
  }

  /** Protobuf's JSON may have any number as a string, and always has NaN so. */
  private static Value parse(JsonNode metric) {
    try {
      return new Value(
          MlflowRoutes.key(metric),
          Double.parseDouble(metric.path("value").asText()),
          metric.path("timestamp").asLong(System.currentTimeMillis()),
          Math.max(0, Long.parseLong(metric.path("step").asText("0"))));
    } catch (NumberFormatException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "A metric needs a number as its value and its step.", e);
    }
  }

  void update(String run, String status) {
    if (status.equals("RUNNING")) {
      ended.remove(run);
      resumed.add(run);
    } else if (status.matches("FINISHED|FAILED|KILLED")) {
      ended.put(run, status);
    }
  }

  String status(String run) {
    return ended.getOrDefault(run, "RUNNING");
  }

  List<Value> latest() {
    return curves.values().stream().map(Curve::last).toList();
  }
}
