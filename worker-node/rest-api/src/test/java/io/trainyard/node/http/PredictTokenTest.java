package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.node.config.Role;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.service.Tokens;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PredictTokenTest {
  private static final Set<Route> ALLOWED =
      Set.of(Route.MODEL_PREDICT, Route.MODEL_PREDICTIONS, Route.MODEL_INPUTS);

  private TestWebServer master;
  private TestWebServer worker;

  @BeforeAll
  void start(@TempDir Path home) {
    master = new TestWebServer(home, Role.MASTER);
    worker =
        new TestWebServer(home, Role.WORKER, "trainyard.master.urls=" + master.server.address());
  }

  @AfterAll
  void stop() {
    worker.close();
    master.close();
  }

  @BeforeEach
  void reset() {
    master.receivedRequests().clear();
  }

  @Test
  void itAllowsOnlyPredictionsOnEachNode() throws Exception {
    String secret = master.tokens.create(new TokenRequest("all", null)).secret();

    for (TestWebServer node : List.of(master, worker)) {
      for (Route route : Route.values()) {
        if (route.access() == Route.Access.TOKEN) {
          assertThat(status(node, route, route.with("m", "predict"), secret))
              .as("%s", route)
              .isEqualTo(ALLOWED.contains(route) ? 200 : 401);
        }
      }
      assertThat(status(node, Route.MODEL, "/api/v1/models/m/inputs/../content", secret))
          .isEqualTo(401);
    }
  }

  @Test
  void aBoundTokenReachesOnlyItsLabel() throws Exception {
    String secret = master.tokens.create(new TokenRequest("bound", "production")).secret();

    for (Route route : ALLOWED) {
      assertThat(status(worker, route, route.with("production"), secret)).isEqualTo(200);
      assertThat(status(worker, route, route.with("production2"), secret)).isEqualTo(401);
      assertThat(status(master, route, route.with("staging"), secret)).isEqualTo(401);
    }
    assertThat(master.receivedRequests())
        .filteredOn(request -> !request.startsWith("item "))
        .hasSize(ALLOWED.size())
        .allMatch(request -> request.contains(ModelResolver.LABEL_ONLY + "production"));
  }

  @Test
  void revokedAndUnknownTokensAreRefused() throws Exception {
    String secret = master.tokens.create(new TokenRequest("old one", null)).secret();
    assertThat(
            master.send(master.request(Route.TOKEN_REVOKE.with("old one")).DELETE()).statusCode())
        .isEqualTo(204);

    for (String given : List.of(secret, Tokens.PREFIX)) {
      for (TestWebServer node : List.of(master, worker)) {
        assertThat(status(node, Route.MODEL_PREDICT, Route.MODEL_PREDICT.with("m"), given))
            .isEqualTo(401);
      }
    }
    assertThat(master.receivedRequests()).isEmpty();
  }

  @Test
  void aWrongRequestNamesItsField() throws Exception {
    String path = Route.TOKEN_CREATE.path();

    assertThat(TestWebServer.problem(master.post(path, "{}")).field()).isEqualTo("name");
    assertThat(TestWebServer.problem(master.post(path, "{\"name\":\"a\",\"label\":\"\"}")).field())
        .isEqualTo("label");
  }

  private static int status(TestWebServer node, Route route, String path, String secret)
      throws Exception {
    byte[] body = Golden.request(route).orElse(new byte[0]);
    return node.send(
            HttpRequest.newBuilder(URI.create(node.server.address() + path))
                .header("Authorization", "Bearer " + secret)
                .header("Content-Type", "application/json")
                .method(route.method(), BodyPublishers.ofByteArray(body)))
        .statusCode();
  }
}
