package io.trainyard.cli.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ModelCommandsTest {
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> asked = Collections.synchronizedList(new ArrayList<>());

  @SuppressWarnings("NullAway.Init")
  private ModelView model;

  @BeforeEach
  void models() throws IOException {
    model = Json.read(Golden.answer(Route.MODEL).orElseThrow(), ModelView.class);
    cluster.on("/api/v1/models", ModelList.of(List.of(model)));
    cluster.on("/api/v1/models/" + model.runId(), this::answer);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void answer(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    asked.add(
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI().toString().replaceFirst(".*" + model.runId(), "")
            + " "
            + exchange.getRequestHeaders().getFirst("Content-Type")
            + " "
            + body.length);
    byte[] json = Golden.answer(Route.MODEL).orElseThrow();
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.getResponseHeaders().set(Version.HEADER, Version.CURRENT.text());
    exchange.sendResponseHeaders(200, json.length);
    exchange.getResponseBody().write(json);
    exchange.close();
  }

  @Test
  void listsSetsAndRemovesLabels() {
    assertThat(cluster.run("model", "list")).isZero();
    assertThat(cluster.run("model", "label", "last", "best")).isZero();
    assertThat(cluster.run("model", "unlabel", "production")).isZero();
    assertThat(cluster.run("model", "unlabel", "unknown")).isEqualTo(1);
    assertThat(cluster.run("model", "label", "last", "No good")).isEqualTo(1);

    assertThat(cluster.out()).contains("LABELS", "production").contains("now has the label best.");
    assertThat(asked)
        .containsExactly("PUT /labels/best null 0", "DELETE /labels/production null 0");
    assertThat(cluster.err()).contains("No model has the label \"unknown\"");
  }
}
