package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.script.ScriptLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A run as MLflow's clients see it, who read back what they have logged. Not thread-safe. */
final class MlflowRun {
  private static final String RUN_NAME = "mlflow.runName";

  private final Map<String, Object> params = new LinkedHashMap<>();
  private final Map<String, Object> tags = new LinkedHashMap<>();
  private final long started = System.currentTimeMillis();
  private final RelayedRun run;
  private final MlflowMetrics metrics;
  private String name = "";

  MlflowRun(RelayedRun run, boolean ranks) {
    this.run = run;
    this.metrics = new MlflowMetrics(run, ranks);
  }

  RelayedRun run() {
    return run;
  }

  MlflowMetrics metrics() {
    return metrics;
  }

  Object view(String id) {
    Object data =
        Map.of(
            "metrics", metrics.latest(),
            "params", List.copyOf(params.values()),
            "tags", List.copyOf(tags.values()));
    return Map.of("run", Map.of("info", info(id), "data", data));
  }

  Object info(String id) {
    return Map.of(
        "run_id",
        id,
        "run_uuid",
        id,
        "run_name",
        name,
        "experiment_id",
        "0",
        "status",
        metrics.status(id),
        "start_time",
        started,
        "artifact_uri",
        "mlflow-artifacts:/" + id,
        "lifecycle_stage",
        "active");
  }

  void name(String given) {
    name = given.isEmpty() ? name : given;
    run.label(labels -> labels.named(given));
  }

  void param(JsonNode param) {
    run.batches().set(MlflowRoutes.key(param), remember(params, param));
  }

  /** MLflow's own tags, such as the user and the commit, repeat what the run knows. */
  void tag(JsonNode tag) {
    String key = MlflowRoutes.key(tag);
    String value = remember(tags, tag);
    if (key.equals(RUN_NAME)) {
      name(value);
    } else if (!key.startsWith("mlflow.")) {
      run.tag(key, value);
    }
  }

  void deleteTag(String key) {
    tags.remove(key);
    run.label(labels -> labels.without(key));
  }

  private static String remember(Map<String, Object> known, JsonNode pair) {
    String key = MlflowRoutes.key(pair);
    String value = pair.path("value").asText("");
    if (known.size() < ScriptLimits.MAX_SETTINGS || known.containsKey(key)) {
      String kept = value.substring(0, Math.min(value.length(), 8_000));
      known.put(key, Map.of("key", key, "value", kept));
    }
    return value;
  }
}
