package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.RouteBodies;
import io.trainyard.node.config.Role;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The web server of a master with a fake backend. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class MasterRoutesFixture {
  /** Routes that combine, stream or receive data; separate tests cover them. */
  private static final Set<Route> NOT_PLAIN =
      Set.of(Route.CLUSTER, Route.LOG_STREAM, Route.DATASET_ADD, Route.UPLOAD_STAGE, Route.IMPORT);

  TestWebServer node;

  @BeforeAll
  void start(@TempDir Path home) {
    node = new TestWebServer(home, Role.MASTER);
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @BeforeEach
  void reset() {
    node.receivedRequests().clear();
    node.fakeBackend.otherAnswer = null;
  }

  static Stream<Route> plainRoutes() {
    return Stream.of(Route.values())
        .filter(route -> route.answers() != Route.Answers.WORKER)
        .filter(route -> RouteBodies.answer(route).isPresent() && !NOT_PLAIN.contains(route));
  }

  static Stream<String> readablePaths() {
    return Stream.concat(
        Stream.of("/", "/docs/swagger-ui.css", "/api/v1/models?pretty"),
        Stream.of(Route.values())
            .filter(route -> route.answers() != Route.Answers.WORKER)
            .filter(route -> route.method().equals("GET") && route != Route.LOG_STREAM)
            .map(route ->
                route == Route.ENCODER_FILE
                    ? route.with("minilm", "tokenizer.json")
                    : route.with("x")));
  }
}
