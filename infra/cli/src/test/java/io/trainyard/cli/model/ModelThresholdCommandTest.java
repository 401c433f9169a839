package io.trainyard.cli.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ModelThresholdCommandTest {
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> stored = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void showsWhatOtherThresholdsWouldGive() throws IOException {
    serve(golden(Route.MODEL_ASSESSMENT));

    assertThat(cluster.run("model", "threshold", "last")).isZero();

    assertThat(cluster.lines())
        .startsWith(
            "The model answers \"stayed\" from a probability of 0.5 on. It answers \"left\" for 40 % of the items of that class (recall), and is then right in 86 % of the cases (precision).")
        .contains(
            "     0.00          -     0 %      88 %      0                0",
            "     0.80       50 %    75 %      88 %     90               90");
    assertThat(stored).isEmpty();
  }

  @Test
  void storesAThreshold() throws IOException {
    serve(golden(Route.MODEL_ASSESSMENT));

    assertThat(cluster.run("model", "threshold", "last", "0.8", "--json")).isZero();

    assertThat(stored).containsExactly("{\"threshold\":0.8}");
    assertThat(cluster.out()).contains("\"positive\":\"left\"", "\"recall\":0.75");
  }

  @Test
  void anOlderModelTakesAThresholdWithoutFigures() throws IOException {
    serve(golden(Route.MODEL_ASSESSMENT).putNull("curve"));

    assertThat(cluster.run("model", "threshold", "last", "0.8")).isZero();

    assertThat(cluster.out())
        .contains("\"stayed\" from a probability of 0.8 on. It has no figures");
  }

  @Test
  void refusesOtherModelsAndValues() throws IOException {
    ObjectNode number = golden(Route.MODEL_ASSESSMENT);
    number.putArray("classes");
    serve(number);

    assertThat(cluster.run("model", "threshold", "last", "0.8")).isEqualTo(1);
    assertThat(cluster.run("model", "threshold", "last", "30")).isEqualTo(1);

    assertThat(cluster.err())
        .contains("Only a model of two classes", "above 0 and below 1, not 30");
    assertThat(stored).isEmpty();
  }

  private void serve(ObjectNode assessment) throws IOException {
    ObjectNode model = golden(Route.MODEL);
    model.remove("threshold");
    String path = "/api/v1/models/" + model.get("runId").asText();
    cluster.on(
        "/api/v1/models", ModelList.of(List.of(Json.read(Json.bytes(model), ModelView.class))));
    cluster.on(path + "/assessment", assessment);
    cluster.on(
        path + "/threshold",
        exchange -> {
          stored.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          CommandTestCluster.json(exchange, 200, model.put("threshold", 0.8));
        });
  }

  private static ObjectNode golden(Route route) throws IOException {
    return (ObjectNode) Json.tree(Golden.answer(route).orElseThrow());
  }
}
