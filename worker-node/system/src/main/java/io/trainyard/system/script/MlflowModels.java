package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * MLflow's logged models, each of which is a folder of its run, and as much of a registry as its
 * client needs to register them. Not thread-safe.
 */
final class MlflowModels {
  private static final Pattern BY_NAME = Pattern.compile("name *= *'([^']*)'");

  private record Model(String id, String name, String run, String folder) {
    Object view() {
      return Map.of(
          "info",
          Map.of(
              "model_id",
              id,
              "experiment_id",
              "0",
              "name",
              name,
              "source_run_id",
              run,
              "status",
              "LOGGED_MODEL_READY",
              "artifact_uri",
              "mlflow-artifacts:/" + folder));
    }
  }

  private final SequencedMap<String, Model> models = new LinkedHashMap<>();
  private final Map<String, Integer> uses = new HashMap<>();
  private final Map<String, JsonNode> registered = new HashMap<>();
  private final Map<String, Integer> versions = new HashMap<>();

  /** A name can be used again, such as for each epoch, and must not replace the earlier files. */
  Object create(JsonNode request) {
    String name = request.path("name").asText("model");
    String run = request.path("source_run_id").asText("");
    String folder = (run.isEmpty() ? "none" : run) + "/" + name;
    int use = uses.merge(folder, 1, Integer::sum);
    String id = "m-" + ScriptRelay.newSecret();
    models.put(id, new Model(id, name, run, use == 1 ? folder : folder + "-" + use));
    return get(id);
  }

  Object get(String id) {
    Model model = models.get(id);
    if (model == null) {
      throw new TrainyardException(
          ErrorCode.NOT_FOUND,
          "`trainyard run` knows only the models that this script has logged.");
    }
    return Map.of("model", model.view());
  }

  Object register(JsonNode request) {
    registered.putIfAbsent(request.path("name").asText(), request);
    return registered(request.path("name").asText());
  }

  Object registered(String name) {
    JsonNode entry = registered.get(name);
    if (entry == null) {
      throw new TrainyardException(
          ErrorCode.NOT_FOUND, "`trainyard run` knows only what this script has registered.");
    }
    return Map.of("registered_model", entry);
  }

  Object addVersion(JsonNode request) {
    int version = versions.merge(request.path("name").asText(), 1, Integer::sum);
    ObjectNode entry = JsonNodeFactory.instance.objectNode();
    request.properties().forEach(field -> entry.set(field.getKey(), field.getValue()));
    return Map.of(
        "model_version", entry.put("version", Integer.toString(version)).put("status", "READY"));
  }

  /** This is how MLflow resolves "runs:/ID/NAME", which means the newest model of that name. */
  Object search(String filter) {
    Matcher name = BY_NAME.matcher(filter);
    if (!name.matches()) {
      throw new TrainyardException(
          ErrorCode.NOT_FOUND, "`trainyard run` finds logged models only by their name.");
    }
    Map<String, Object> newest = new LinkedHashMap<>();
    models.reversed().values().stream()
        .filter(model -> model.name().equals(name.group(1)))
        .forEach(model -> newest.putIfAbsent(model.run(), model.view()));
    return Map.of("models", List.copyOf(newest.values()));
  }
}
