package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The routes of MLflow's tracking API that write a run. All experiments are one. Each of MLflow's
 * runs claims a training, except under a launcher of ranks, where all are one. Thread-safe.
 */
final class MlflowRoutes {
  private static final Pattern LAUNCHER =
      Pattern.compile("\\b(torchrun|torch\\.distributed|accelerate|deepspeed|mpirun)\\b(?![_/-])");

  private final Map<String, MlflowRun> runs = new HashMap<>();
  private final CommandRuns group;
  private final boolean ranks;
  private String experiment = "Default";

  MlflowRoutes(CommandRuns group, List<String> command) {
    this.group = group;
    this.ranks = LAUNCHER.matcher(String.join(" ", command)).find();
  }

  /** An unknown id is that of a run which the script resumes. */
  private synchronized MlflowRun run(String id, String name) throws IOException {
    String key = ranks ? "" : id;
    MlflowRun run = runs.get(key);
    if (run == null) {
      run = new MlflowRun(group.claim("mlflow", "", labels -> labels.named(name)), ranks);
      runs.put(key, run);
    }
    run.name(name);
    return run;
  }

  /** The path begins with the id of the run. */
  ScriptFile store(String path, InputStream body) throws IOException {
    String[] parts = path.split("/", 2);
    return run(parts[0], "").run().store(parts[parts.length - 1], body);
  }

  synchronized Object answer(String route, JsonNode request) throws IOException {
    String id = request.path("run_id").asText(request.path("run_uuid").asText());
    switch (route) {
      case "POST runs/log-metric" -> run(id, "").metrics().log(id, List.of(request));
      case "POST runs/log-parameter" -> run(id, "").param(request);
      case "POST runs/set-tag" -> run(id, "").tag(request);
      case "POST runs/delete-tag" -> run(id, "").deleteTag(key(request));
      case "POST runs/log-batch" -> {
        MlflowRun run = run(id, "");
        run.metrics().log(id, request.path("metrics"));
        request.path("params").forEach(run::param);
        request.path("tags").forEach(run::tag);
      }
      default -> {
        return describe(route, id, request);
      }
    }
    return Map.of();
  }

  private Object create(JsonNode request) throws IOException {
    String id = ScriptRelay.newSecret();
    MlflowRun run = run(id, request.path("run_name").asText(""));
    request.path("tags").forEach(run::tag);
    return run.view(id);
  }

  private Object update(String id, JsonNode request) throws IOException {
    MlflowRun run = run(id, request.path("run_name").asText(""));
    String status = request.path("status").asText("");
    run.metrics().update(id, status);
    RunState state =
        switch (status) {
          case "FINISHED" -> RunState.SUCCEEDED;
          case "FAILED" -> RunState.FAILED;
          case "KILLED" -> RunState.CANCELLED;
          default -> RunState.RUNNING;
        };
    if (state.isTerminal() && !ranks) {
      String reason = state == RunState.FAILED ? "MLflow has marked the run as failed." : null;
      group.end(run.run(), new ScriptEnd(state, reason, null));
    }
    return Map.of("run_info", run.info(id));
  }

  private Object describe(String route, String id, JsonNode request) throws IOException {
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
      // Reading claims no training.
      case "GET runs/get" ->
          runs.getOrDefault(ranks ? "" : id, new MlflowRun(group.first(), ranks)).view(id);
      case "POST runs/create" -> create(request);
      case "POST runs/update" -> update(id, request);
      default ->
          throw new TrainyardException(
              ErrorCode.NOT_FOUND,
              "`trainyard run` does not support %s. It takes MLflow's metrics, parameters, tags and uploads of artifacts; save a model to a file and pass that to mlflow.log_artifact."
                  .formatted(Words.printable(route)));
    };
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
