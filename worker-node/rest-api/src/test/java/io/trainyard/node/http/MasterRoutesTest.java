package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.RouteBodies;
import io.trainyard.contract.api.UserAgents;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the routes of a master answer. */
class MasterRoutesTest extends MasterRoutesFixture {
  @ParameterizedTest
  @MethodSource("plainRoutes")
  void everyRouteAnswersWithItsRecord(Route route) throws Exception {
    HttpResponse<String> response = call(route);

    assertThat(response.statusCode()).isBetween(200, 202);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
    Object read =
        Json.readStrict(
            response.body().getBytes(StandardCharsets.UTF_8),
            RouteBodies.answer(route).orElseThrow());
    assertThat(Json.bytes(read)).isEqualTo(response.body().getBytes(StandardCharsets.UTF_8));
  }

  private HttpResponse<String> call(Route route) throws Exception {
    String[] words =
        route.name().startsWith("ENCODER")
            ? new String[] {"minilm", "tokenizer.json"}
            : new String[] {"cnn", "production"};
    byte[] body = Golden.request(route).orElse(new byte[0]);
    String query =
        switch (route) {
          case SCRIPT_FILE_STORE, SCRIPT_FILE_REMOVE -> "?name=a.pt";
          case SERIES -> "?run=cnn&name=loss";
          case RUN_MEDIA_STEP -> "?name=samples&step=200";
          default -> "";
        };
    return node.send(
        node.request(route.with(words) + query)
            .header("Content-Type", "application/json")
            .method(route.method(), BodyPublishers.ofByteArray(body)));
  }

  @ParameterizedTest
  @MethodSource("readablePaths")
  void aHeadRequestGetsTheHeadersOfGet(String path) throws Exception {
    HttpResponse<String> get = node.get(path);
    HttpResponse<String> head =
        node.send(node.request(path).method("HEAD", BodyPublishers.noBody()));

    assertThat(head.statusCode()).isEqualTo(get.statusCode());
    assertThat(head.body()).isEmpty();
    Map<String, List<String>> headers = new TreeMap<>(get.headers().map());
    headers.remove("transfer-encoding");
    if (path.equals(Route.METRICS.path())) {
      assertThat(head.headers().map()).containsKey("content-length");
    } else {
      assertThat(head.headers().map()).isEqualTo(headers);
    }
  }

  @Test
  void theClusterViewContainsHealthWorkersAndCounts() throws Exception {
    HttpResponse<String> response = node.get("/api/v1/cluster");

    ClusterView view =
        Json.readStrict(response.body().getBytes(StandardCharsets.UTF_8), ClusterView.class);
    assertThat(view.status()).isEqualTo("DEGRADED");
    assertThat(view.workers()).hasSize(2);
    assertThat(view.kafka()).containsExactly("127.0.0.1:9092");
    assertThat(view.queued()).isEqualTo(2);
    assertThat(view.running()).isEqualTo(6);
  }

  @Test
  void aNodeThatIsDownAnswers503WithItsHealth() throws Exception {
    Health example = FakeBackend.golden(Route.HEALTH, Health.class);
    node.fakeBackend.otherAnswer =
        () ->
            new Health(
                Health.State.DOWN, "master", "master", "1", 1, example.dependencies(), null, null);

    HttpResponse<String> response = node.get("/health");

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).startsWith("{\"status\":\"DOWN\"");
  }

  @Test
  void anExpectedFailureShowsItsCodeAndAnUnexpectedOneOnlyAnId() throws Exception {
    node.fakeBackend.otherAnswer =
        () -> {
          throw new TrainyardException(ErrorCode.KAFKA_UNAVAILABLE, "No broker answers.");
        };
    Problem outage = TestWebServer.problem(node.get("/api/v1/runs/r-1"));
    node.fakeBackend.otherAnswer =
        () -> {
          throw new IllegalStateException("secret detail");
        };
    Problem fault = TestWebServer.problem(node.get("/api/v1/runs/r-1"));

    assertThat(outage.status()).isEqualTo(503);
    assertThat(outage.detail()).isEqualTo("No broker answers.");
    assertThat(fault.code()).isEqualTo(ErrorCode.INTERNAL);
    assertThat(fault.detail()).contains("errorId").doesNotContain("secret");
  }

  @Test
  void removalsAnswerWithoutABody() throws Exception {
    for (String path : List.of("/api/v1/runs/a", "/api/v1/datasets/b", "/api/v1/models/c")) {
      assertThat(node.send(node.request(path).DELETE()).statusCode()).isEqualTo(204);
    }
    assertThat(node.post("/api/v1/workers/worker-1/exited", "{\"pid\":7}").statusCode())
        .isEqualTo(204);
    // Once another test has added a person, the server also looks up whose dataset it is.
    assertThat(node.receivedRequests())
        .filteredOn(request -> !request.equals("dataset b"))
        .containsExactly("remove run a", "remove dataset b", "remove model c", "exited worker-1 7");
  }

  @Test
  void aModelIsDownloadedAsAZipFile() throws Exception {
    HttpResponse<byte[]> response =
        node.client.send(
            node.request("/api/v1/models/m/content").build(), BodyHandlers.ofByteArray());

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/zip");
    assertThat(response.headers().firstValue("Content-Disposition"))
        .contains("attachment; filename=\"cnn-4be1a7c09d2f.zip\"");
    assertThat(response.body()).isEqualTo(FakeModels.content(1_687_211));
  }

  @Test
  void aModelIsDownloadedAsOnnx() throws Exception {
    HttpResponse<byte[]> response =
        node.client.send(node.request("/api/v1/models/m/onnx").build(), BodyHandlers.ofByteArray());

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/zip");
    assertThat(response.headers().firstValue("Content-Disposition"))
        .contains("attachment; filename=\"cnn-4be1a7c09d2f-onnx.zip\"");
    assertThat(response.body()).isEqualTo(FakeModels.content(FakeModels.ONNX_BYTES));
  }

  @Test
  void anUnknownModelGivesAnErrorInsteadOfAFile() throws Exception {
    node.fakeBackend.otherAnswer =
        () -> {
          throw new TrainyardException(ErrorCode.MODEL_NOT_FOUND, "There is no model m.");
        };

    assertThat(TestWebServer.problem(node.get("/api/v1/models/m/content")).code())
        .isEqualTo(ErrorCode.MODEL_NOT_FOUND);
  }

  @Test
  void jsonAnswersCanBeIndented() throws Exception {
    assertThat(node.get("/api/v1/models?pretty").body()).startsWith("{\n  \"models\"");
  }

  @Test
  void listsAllModelsOrAPage() throws Exception {
    node.get("/api/v1/models");
    node.get("/api/v1/models?limit=20&offset=40");

    assertThat(node.receivedRequests())
        .containsExactly("models " + Integer.MAX_VALUE + " 0", "models 20 40");
    assertThat(TestWebServer.problem(node.get("/api/v1/models?limit=0")).detail())
        .isEqualTo("limit must be a whole number from 1 to 500, not \"0\".");
  }

  @Test
  void unknownRoutesAndMethodsAreErrors() throws Exception {
    assertThat(TestWebServer.problem(node.get("/nothing")).code()).isEqualTo(ErrorCode.NOT_FOUND);
    assertThat(TestWebServer.problem(node.get("/status")).code()).isEqualTo(ErrorCode.NOT_FOUND);
    HttpResponse<String> wrongMethod =
        node.send(node.request("/api/v1/runs/x").PUT(BodyPublishers.noBody()));
    assertThat(TestWebServer.problem(wrongMethod).code()).isEqualTo(ErrorCode.METHOD_NOT_ALLOWED);
    assertThat(wrongMethod.headers().firstValue("Allow")).contains("GET, HEAD, DELETE, PATCH");
  }

  @Test
  void requestDurationsAreRecordedByPathTemplate() throws Exception {
    node.get("/api/v1/runs/some-run");
    node.get("/made/up/path");

    String metrics = node.get("/metrics").body();

    assertThat(metrics)
        .contains(
            "trainyard_http_requests_seconds_count{method=\"GET\",route=\"/api/v1/runs/{run}\"")
        .contains("route=\"none\",status=\"404\"")
        .contains("trainyard_http_connections")
        .contains("trainyard_http_rejected_total{pool=\"calls\"}")
        .doesNotContain("some-run", "made/up");
  }

  @Test
  void answeredPredictionsAreCountedForTheWindowAndForOthers() throws Exception {
    predict(UserAgents.DESKTOP, "{\"item\":[1]}", 200);
    predict("curl", "{", 400);
    assertThat(node.get("/metrics").body())
        .contains("trainyard_http_predictions_total{client=\"desktop\"} 1.0")
        .doesNotContain("client=\"other\"");

    predict("curl", "{\"item\":[1]}", 200);
    assertThat(node.get("/metrics").body())
        .contains("trainyard_http_predictions_total{client=\"other\"} 1.0");
  }

  private void predict(String userAgent, String item, int status) throws Exception {
    HttpResponse<String> answer =
        node.send(
            node.request("/api/v1/models/m/predict")
                .header("User-Agent", userAgent)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(item)));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
  }

  @Test
  void theDocumentationRefersToNoOtherServer() throws Exception {
    for (String path :
        List.of(
            "/docs",
            "/docs/trainyard-docs.js",
            "/docs/swagger-ui.css",
            "/docs/swagger-ui-bundle.js",
            "/docs/favicon-32x32.png")) {
      HttpResponse<String> response = node.get(path);
      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.headers().firstValue("Content-Security-Policy").orElse(""))
          .startsWith("default-src 'none'");
    }
    String page = node.get("/docs").body() + node.get("/docs/trainyard-docs.js").body();
    assertThat(page).doesNotContain("http:", "https:", "//").contains("openapi.yaml");
    assertThat(node.get("/docs/../../etc/passwd").statusCode()).isEqualTo(404);
    assertThat(node.get("/docs/missing.js").statusCode()).isEqualTo(404);
    assertThat(Golden.answer(Route.HEALTH)).isPresent();
  }

  @Test
  void theDocumentationStaysBelowThePathOfAProxy() throws Exception {
    assertThat(node.get("/docs").body()).contains("src=\"docs/").doesNotContain("\"/");
    assertThat(node.get("/docs/trainyard-docs.js").body()).doesNotContain("\"/");
    assertThat(node.get("/openapi.yaml").body()).contains("- url: \".\"");
    assertThat(node.get("/").headers().firstValue("Location")).contains("docs");
    assertThat(node.get("/docs/").headers().firstValue("Location")).contains("../docs");
  }
}
