package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns MLflow's metrics into points. Its clients do not tell their rank, so each metric belongs to
 * the first of MLflow's runs that logs it, and the copies of other ranks are left out. Without a
 * launcher of ranks, a run that comes after the owner's end takes over. Not thread-safe.
 */
final class MlflowMetrics {
  private static final Pattern LAUNCHER =
      Pattern.compile("\\b(torchrun|torch\\.distributed|accelerate|deepspeed|mpirun)\\b(?![_/-])");

  /** One value, in MLflow's fields. */
  record Value(String key, double value, long timestamp, long step) {}

  private record Curve(String owner, Value last, boolean counted) {}

  private final Map<String, Curve> curves = new LinkedHashMap<>();
  private final Map<String, String> ended = new HashMap<>();
  private final Set<String> copies = new HashSet<>();

  /** Ranks can also share one run, which each of them then resumes. */
  private final Set<String> resumed = new HashSet<>();

  private final ScriptInput input;
  private final boolean ranks;

  MlflowMetrics(ScriptInput input, List<String> command) {
    this.input = input;
    this.ranks = LAUNCHER.matcher(String.join(" ", command)).find();
  }

  void log(String run, Iterable<JsonNode> metrics) {
    List<Value> values = new ArrayList<>();
    metrics.forEach(metric -> values.add(parse(metric)));
    for (Value value : values) {
      Curve curve = curves.get(value.key());
      if (curve != null && isCopy(run, value, curve)) {
        copies.add(run);
        input
            .notices()
            .accept("Several processes or MLflow runs log the same metric, so the first counts.");
      } else {
        add(run, value, curve != null && curve.owner().equals(run) ? curve : null);
      }
    }
  }

  private boolean isCopy(String run, Value value, Curve curve) {
    return curve.owner().equals(run)
        ? ranks && resumed.contains(run) && value.step() <= curve.last().step()
        : ranks || copies.contains(run) || !ended.containsKey(curve.owner());
  }

  /** MLflow sends 0 for a missing step, which would put a whole curve on one spot. */
  private void add(String run, Value given, @Nullable Curve curve) {
    boolean counted = given.step() == 0 && (curve == null || curve.counted());
    long step = counted && curve != null ? curve.last().step() + 1 : given.step();
    if (curves.size() < ScriptLimits.MAX_NAMES || curves.containsKey(given.key())) {
      Value value = new Value(given.key(), given.value(), given.timestamp(), step);
      curves.put(given.key(), new Curve(run, value, counted));
    }
    input
        .batches()
        .add(new ScriptPoint(step, given.timestamp(), Map.of(given.key(), given.value())));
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
