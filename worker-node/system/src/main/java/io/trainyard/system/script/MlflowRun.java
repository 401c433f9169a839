package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.script.ScriptLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A run as MLflow's clients see it, who read back what they have logged. Not thread-safe. */
final class MlflowRun {
  static final String NAME = "mlflow.runName";

  private final Map<String, Object> params = new LinkedHashMap<>();
  private final Map<String, Object> tags = new LinkedHashMap<>();
  private final long started = System.currentTimeMillis();
  private final RelayedRun run;
  private final MlflowMetrics metrics;
  private String name = "";

  MlflowRun(RelayedRun run, boolean ranks, AtomicInteger history) {
    this.run = run;
    this.metrics = new MlflowMetrics(run, ranks, history);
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
    run.precedence().set(MlflowRoutes.SOURCE, MlflowRoutes.key(param), remember(params, param));
  }

  /** MLflow's own tags, such as the user and the commit, repeat what the run knows. */
  void tag(JsonNode tag) {
    String key = MlflowRoutes.key(tag);
    String value = remember(tags, tag);
    if (key.equals(NAME)) {
      name(value);
    } else if (!key.startsWith("mlflow.")) {
      run.tag(key, value);
    }
  }

  static Optional<String> tagIn(JsonNode tagged, String key) {
    return tagged
        .path("tags")
        .valueStream()
        .filter(tag -> tag.path("key").asText().equals(key))
        .map(tag -> tag.path("value").asText())
        .findFirst();
  }

  /** The digest tells whether two runs had the same data. */
  void dataset(JsonNode input) {
    JsonNode dataset = input.path("dataset");
    run.batches()
        .set(
            "dataset" + tagIn(input, "mlflow.data.context").map("."::concat).orElse(""),
            dataset.path("name").asText() + " " + dataset.path("digest").asText());
  }

  void deleteTag(JsonNode tag) {
    String key = MlflowRoutes.key(tag);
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
