package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * MLflow's tracking API. All experiments are one. Each of MLflow's runs claims a training, except
 * under a launcher of ranks, where all are one. What cannot be recorded gives a notice, because a
 * refusal would end the script. Thread-safe.
 */
final class MlflowRoutes {
  static final String SOURCE = "mlflow";

  private static final Pattern LAUNCHER =
      Pattern.compile(
          "(?<![\\w=-])(torchrun|torch\\.distributed\\.\\w+|accelerate(\\.commands\\.launch)?|deepspeed|mpirun)(\\.exe)?\\s");
  private static final Pattern READS =
      Pattern.compile("GET .*|.*/(search|get|list|batchGet|query|metrics)[\\w-]*");
  private static final String TRACES = "traces";

  private final Map<String, MlflowRun> runs = new HashMap<>();
  private final MlflowModels models = new MlflowModels();
  private final AtomicInteger history = new AtomicInteger();
  private final MlflowArtifacts artifacts;
  private final CommandRuns group;
  private final boolean ranks;
  private String experiment = "Default";

  MlflowRoutes(CommandRuns group, List<String> command) {
    this.group = group;
    this.artifacts = new MlflowArtifacts(group.first().spool());
    this.ranks = LAUNCHER.matcher(String.join(" ", command)).find();
  }

  MlflowArtifacts artifacts() {
    return artifacts;
  }

  /** An unknown id is that of a run which the script resumes, or of which it sends a copy. */
  private MlflowRun run(String id, String name) throws IOException {
    return run(id, name, "");
  }

  private MlflowRun run(String id, String name, String process) throws IOException {
    String key = ranks ? "" : id;
    MlflowRun run = runs.get(key);
    if (run == null) {
      run =
          new MlflowRun(
              group.claim(SOURCE, ranks ? "" : process, old -> old.named(name)), ranks, history);
      runs.put(key, run);
    }
    run.name(name);
    return run;
  }

  /** Claims no training, so what belongs to none goes to the newest. */
  private synchronized MlflowRun known(String id) {
    MlflowRun run = runs.get(ranks ? "" : id);
    return run == null ? new MlflowRun(group.newest(), ranks, history) : run;
  }

  Object store(String path, InputStream body) throws IOException {
    String id = path.split("/", 2)[0];
    try {
      if (!id.equals(TRACES)) {
        artifacts.store(known(id).run(), path, body);
      }
    } catch (TrainyardException e) {
      notice("An artifact of MLflow is left out: " + e.getMessage());
    }
    return Map.of();
  }

  synchronized Object answer(String route, JsonNode request) throws IOException {
    String id = request.path("run_id").asText(request.path("run_uuid").asText());
    List<JsonNode> single = List.of(request);
    switch (route) {
      case "POST runs/log-metric" -> each(single, logger(id));
      case "POST runs/log-parameter" -> each(single, run(id, "")::param);
      case "POST runs/set-tag" -> each(single, run(id, "")::tag);
      case "POST runs/delete-tag" -> each(single, run(id, "")::deleteTag);
      case "POST runs/log-inputs" -> each(request.path("datasets"), run(id, "")::dataset);
      case "POST runs/log-batch" -> {
        each(request.path("tags"), run(id, nameIn(request), processIn(request))::tag);
        each(request.path("params"), run(id, "")::param);
        each(request.path("metrics"), logger(id));
      }
      // The files of a model say all of this.
      case "POST runs/outputs", "POST runs/log-model" -> {}
      default -> {
        return describe(route, id, request);
      }
    }
    return Map.of();
  }

  private Consumer<JsonNode> logger(String id) throws IOException {
    MlflowMetrics metrics = run(id, "").metrics();
    return metric -> metrics.log(id, metric);
  }

  private void each(Iterable<JsonNode> items, Consumer<JsonNode> recorder) {
    for (JsonNode item : items) {
      try {
        recorder.accept(item);
      } catch (TrainyardException e) {
        notice("A value of MLflow is left out: " + e.getMessage());
      }
    }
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
      case "GET runs/get" -> known(id).view(id);
      case "GET metrics/get-history" ->
          Map.of("metrics", known(id).metrics().history(request.path("metric_key").asText()));
      case "POST runs/create" -> create(request);
      case "POST runs/update" -> update(id, request);
      case "POST logged-models" -> models.create(request);
      case "POST logged-models/search" -> models.search(request.path("filter").asText());
      case "GET registered-models/get" -> models.registered(request.path("name").asText());
      default -> route.contains(" logged-models/") ? model(route) : notKept(route, request);
    };
  }

  private Object create(JsonNode request) throws IOException {
    String id = ScriptRelay.newSecret();
    MlflowRun run = run(id, request.path("run_name").asText(nameIn(request)), processIn(request));
    each(request.path("tags"), run::tag);
    return run.view(id);
  }

  /** The hooks add this tag, so that scripts which run at the same time keep their own models. */
  private static String processIn(JsonNode request) {
    return MlflowRun.tagIn(request, "mlflow.trainyard.process").orElse("");
  }

  private static String nameIn(JsonNode request) {
    return MlflowRun.tagIn(request, MlflowRun.NAME).orElse("");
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

  /** The parameters and tags of a model repeat those of its run. */
  private Object model(String route) {
    boolean wanted = route.matches("(GET|PATCH) logged-models/[^/]+");
    return wanted ? models.get(route.substring(route.indexOf('/') + 1)) : Map.of();
  }

  /** Answers with as much as MLflow's client needs to go on. */
  private Object notKept(String route, JsonNode request) {
    if (READS.matcher(route).matches()) {
      throw new TrainyardException(
          ErrorCode.NOT_FOUND,
          "`trainyard run` cannot answer %s. To use MLflow's own store as well, set MLFLOW_TRACKING_URI."
              .formatted(Words.printable(route)));
    }
    String subject = route.replaceFirst("\\S+ ([^/]*).*", "$1");
    notice(
        "MLflow's %s are not kept. To keep them, set MLFLOW_TRACKING_URI to a store of your own."
            .formatted(
                switch (subject) {
                  case "registered-models", "model-versions" -> "entries in the model registry";
                  case "runs", "experiments" -> "changes to " + subject;
                  default -> ScriptLimits.shortened(subject, 40);
                }));
    return switch (route) {
      case "POST registered-models/create" -> models.register(request);
      case "POST model-versions/create" -> models.addVersion(request);
      case "POST traces" -> {
        var tags = Map.of("mlflow.artifactLocation", "mlflow-artifacts:/" + TRACES);
        yield Map.of("trace", Map.of("trace_info", Map.of("tags", tags)));
      }
      // An assessment, for one, is answered with itself.
      default -> request;
    };
  }

  private void notice(String sentence) {
    group.first().sender().notice(sentence);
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
