package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The routes of MLflow's tracking API that write a run. All experiments are one, and all of
 * MLflow's runs are views of the host's run. Thread-safe.
 */
final class MlflowRoutes {
  private static final String RUN_NAME = "mlflow.runName";

  private final Map<String, Object> params = new LinkedHashMap<>();
  private final Map<String, Object> tags = new LinkedHashMap<>();
  private final long started = System.currentTimeMillis();
  private final RelayedRun run;
  private final MlflowMetrics metrics;
  private String experiment = "Default";
  private String name = "";

  MlflowRoutes(RelayedRun run, MlflowMetrics metrics) {
    this.run = run;
    this.metrics = metrics;
  }

  synchronized Object answer(String route, JsonNode request) {
    String id = request.path("run_id").asText(request.path("run_uuid").asText());
    switch (route) {
      case "POST runs/log-metric" -> metrics.log(id, List.of(request));
      case "POST runs/log-parameter" -> param(request);
      case "POST runs/set-tag" -> tag(request);
      case "POST runs/delete-tag" -> {
        tags.remove(key(request));
        run.label(labels -> labels.without(key(request)));
      }
      case "POST runs/log-batch" -> {
        metrics.log(id, request.path("metrics"));
        request.path("params").forEach(this::param);
        request.path("tags").forEach(this::tag);
      }
      default -> {
        return describe(route, id, request);
      }
    }
    return Map.of();
  }

  private Object describe(String route, String id, JsonNode request) {
    return switch (route) {
      case "GET experiments/get", "GET experiments/get-by-name" -> {
        experiment = request.path("experiment_name").asText(experiment);
        yield Map.of(
            "experiment",
            Map.of("experiment_id", "0", "name", experiment, "lifecycle_stage", "active"));
      }
      case "POST experiments/create" -> Map.of("experiment_id", "0");
      // The script has no earlier runs to find, as on a new server.
      case "GET experiments/search", "POST experiments/search", "POST runs/search" -> Map.of();
      case "GET runs/get" -> view(id);
      case "POST runs/create" -> {
        name(request.path("run_name").asText(""));
        request.path("tags").forEach(this::tag);
        yield view(ScriptRelay.newSecret());
      }
      case "POST runs/update" -> {
        name(request.path("run_name").asText(""));
        metrics.update(id, request.path("status").asText(""));
        yield Map.of("run_info", info(id));
      }
      default ->
          throw new TrainyardException(
              ErrorCode.NOT_FOUND,
              "`trainyard run` does not support %s. It takes MLflow's metrics, parameters, tags and uploads of artifacts; save a model to a file and pass that to mlflow.log_artifact."
                  .formatted(Words.printable(route)));
    };
  }

  private Object view(String id) {
    Object data =
        Map.of(
            "metrics", metrics.latest(),
            "params", List.copyOf(params.values()),
            "tags", List.copyOf(tags.values()));
    return Map.of("run", Map.of("info", info(id), "data", data));
  }

  private Object info(String id) {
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
        "mlflow-artifacts:/run",
        "lifecycle_stage",
        "active");
  }

  private void name(String given) {
    name = given.isEmpty() ? name : given;
    run.label(labels -> labels.named(given));
  }

  private void param(JsonNode param) {
    run.set(key(param), remember(params, param));
  }

  /** MLflow's own tags, such as the user and the commit, repeat what the run knows. */
  private void tag(JsonNode tag) {
    String value = remember(tags, tag);
    if (key(tag).equals(RUN_NAME)) {
      name(value);
    } else if (!key(tag).startsWith("mlflow.")) {
      run.tag(key(tag), value);
    }
  }

  private static String remember(Map<String, Object> known, JsonNode pair) {
    String value = pair.path("value").asText("");
    if (known.size() < ScriptLimits.MAX_SETTINGS || known.containsKey(key(pair))) {
      String kept = value.substring(0, Math.min(value.length(), 8_000));
      known.put(key(pair), Map.of("key", key(pair), "value", kept));
    }
    return value;
  }

  static String key(JsonNode pair) {
    String key = pair.path("key").asText("");
    if (!ScriptLimits.isName(key)) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "A key must have 1 to 250 printable characters.");
    }
    return key;
  }
}
