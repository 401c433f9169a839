package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.model.Prediction;
import io.trainyard.node.config.Role;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleItemPredictRoutesTest {
  private static final String PATH = "/api/v1/models/production/predict";

  private TestWebServer node;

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

  @Test
  void numbersCanBeOneListOrNestedLists() throws Exception {
    node.post(PATH, "{\"item\":[0,1,2,255]}");
    node.post(PATH, "{\"item\":[[0,1],[2,255]]}");
    node.post(PATH, "{\"item\":[[[0],[1]],[[2],[255]]]}");

    assertThat(node.receivedRequests())
        .hasSize(3)
        .containsOnly("predict production [0, 1, 2, 255]");
  }

  @Test
  void aPictureNeedsNoTypeOfItsOwn() throws Exception {
    post("image/png", new byte[5], "");
    post("application/octet-stream", new byte[5], "");

    assertThat(node.receivedRequests()).hasSize(2).containsOnly(node.receivedRequests().get(0));
  }

  @Test
  void aSoundFileMayBeLargerThanJson() throws Exception {
    node.send(
        node.request("/api/v1/models/production/clip")
            .header("Content-Type", "application/octet-stream")
            .POST(BodyPublishers.ofByteArray(new byte[2_000_000])));

    assertThat(node.receivedRequests()).containsExactly("clip production 2000000");
  }

  @Test
  void rowsAndValuesOfTablesKeepTheirTypes() throws Exception {
    node.post(
        PATH,
        "{\"row\":{\"sex\":\"female\",\"age\":22,\"fare\":7.25,\"alone\":true,\"deck\":null}}");
    node.post(PATH, "{\"item\":[0.0010,100000,\"x\",false,null]}");

    assertThat(node.receivedRequests())
        .containsExactly(
            "predict production {sex=female, age=22, fare=7.25, alone=true, deck=null}",
            "predict production [0.001, 100000, x, false, null]");
  }

  @Test
  void aWrongTypeIsAnsweredWithWhatIsWanted() throws Exception {
    assertThat(TestWebServer.problem(node.post(PATH, "{\"row\":[1,2]}")).detail())
        .contains("row must be an object", "{\"sex\": \"female\", \"age\": 22}");
    assertThat(TestWebServer.problem(node.post(PATH, "{\"row\":{\"age\":{}}}")).detail())
        .isEqualTo("The cell \"age\" of row must be a text, a number, true, false or null.");
  }

  @Test
  void inputsAreShown() throws Exception {
    HttpResponse<String> response = node.get("/api/v1/models/production/inputs");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).contains("\"type\":\"table\"", "\"example\":\"28\"");
    assertThat(node.receivedRequests()).containsExactly("inputs production");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"item\":[]}|item",
        "{\"item\":[[]]}|item",
        "{\"item\":[[1,2],[3]]}|item",
        "{\"item\":[1,[2]]}|item",
        "{\"item\":[[[[[1]]]]]}|item",
        "{\"item\":7}|item",
        "{\"item\":null}|item",
        "{}|item",
        "{\"item\":[{}]}|item",
        "{\"item\":[1],\"row\":{}}|item",
        "{\"row\":5}|row",
        "{\"row\":null}|item",
        "{\"row\":{\"age\":[22]}}|row",
        "{\"items\":[1]}|item",
        "{\"item\":[1,2|",
        "[1]|",
        "''|",
      })
  void anInvalidItemIsRejectedWithTheFieldsName(String body, String field) throws Exception {
    HttpResponse<String> response = node.post(PATH, body);

    Problem problem = TestWebServer.problem(response);
    assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    if (field != null) {
      assertThat(problem.field()).startsWith(field);
    }
    assertThat(response.body()).doesNotContain("Exception", "jackson");
    assertThat(node.receivedRequests()).isEmpty();
  }

  @Test
  void picturesAreAcceptedAsTheBody() throws Exception {
    post("image/heic", new byte[5], "");
    post("image/JPEG; name=x", new byte[7], "?invert=no&fit=whole");

    assertThat(node.receivedRequests())
        .containsExactly(
            "predict production 5 bytes AUTO AUTO", "predict production 7 bytes NO WHOLE");
  }

  @Test
  void aHeicFileDoesNotTakeTheThreadOfOtherPictures() throws Exception {
    Set<String> threads = ConcurrentHashMap.newKeySet();
    node.fakeBackend.otherAnswer =
        () -> {
          threads.add(Thread.currentThread().getName());
          return FakeBackend.golden(Route.MODEL_PREDICT, Prediction.class);
        };

    post("image/heic", "....ftypheic".getBytes(StandardCharsets.UTF_8), "");
    post("image/png", new byte[5], "");

    assertThat(threads).hasSize(2);
  }

  @Test
  void otherMediaTypesAndTooLargeBodiesAreRejected() throws Exception {
    assertThat(refused("image/jxl", new byte[5]))
        .satisfies(p -> assertThat(p.code()).isEqualTo(ErrorCode.UNSUPPORTED_MEDIA_TYPE))
        .satisfies(p -> assertThat(p.detail()).contains("image/jpeg, or image/png"));
    assertThat(refused("image/png", new byte[10_000_001]).code())
        .isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertThat(refused("application/json", new byte[1_000_001]).code())
        .isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertThat(TestWebServer.problem(post("image/png", new byte[5], "?fit=tight")).field())
        .isEqualTo("fit");
    assertThat(refused("image/png", new byte[0]).code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(node.receivedRequests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 264", "20000, 17"})
  void tooManySimultaneousPredictionsAreRejectedAsBusy(int padding, int accepted) throws Exception {
    CountDownLatch held = new CountDownLatch(1);
    Prediction example =
        FakeBackend.golden(io.trainyard.contract.api.Route.MODEL_PREDICT, Prediction.class);
    node.fakeBackend.otherAnswer =
        () -> {
          await(held);
          return example;
        };
    List<CompletableFuture<HttpResponse<String>>> asked = new ArrayList<>();
    for (int i = 0; i < accepted + 3; i++) {
      asked.add(
          node.client.sendAsync(
              node.request(PATH)
                  .header("Content-Type", "application/json")
                  .POST(BodyPublishers.ofString("{\"item\":[1]}" + " ".repeat(padding)))
                  .build(),
              java.net.http.HttpResponse.BodyHandlers.ofString()));
    }
    CompletableFuture.anyOf(asked.toArray(CompletableFuture[]::new)).get(3, TimeUnit.MINUTES);
    held.countDown();

    List<Integer> statuses = new ArrayList<>();
    for (CompletableFuture<HttpResponse<String>> answer : asked) {
      statuses.add(answer.get(3, TimeUnit.MINUTES).statusCode());
    }
    assertThat(statuses).containsOnly(200, 503);
    assertThat(statuses.stream().filter(s -> s == 503).count()).isBetween(1L, 3L);
  }

  @Test
  void labelsCanBeAddedAndRemoved() throws Exception {
    String path = "/api/v1/models/r-1/labels/production";
    assertThat(node.send(node.request(path).PUT(BodyPublishers.noBody())).statusCode())
        .isEqualTo(200);
    assertThat(node.send(node.request(path).DELETE()).statusCode()).isEqualTo(200);

    assertThat(node.receivedRequests())
        .containsExactly("label r-1 production", "unlabel r-1 production");
  }

  private static void await(CountDownLatch latch) {
    try {
      if (!latch.await(3, TimeUnit.MINUTES)) {
        throw new IllegalStateException("timed out waiting for the test");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Problem refused(String type, byte[] body) throws Exception {
    return TestWebServer.problem(post(type, body, ""));
  }

  private HttpResponse<String> post(String type, byte[] body, String query) throws Exception {
    return node.send(
        node.request(PATH + query)
            .header("Content-Type", type)
            .POST(BodyPublishers.ofByteArray(body)));
  }
}
