package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.node.config.Role;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PredictionsRouteTest {
  private static final String PATH = "/api/v1/models/production/predictions";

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
  }

  /** A response can arrive before its files are deleted. */
  @AfterEach
  void noFileIsLeft() {
    Path staging = node.home.resolve("node/master/staging");
    await().untilAsserted(() -> assertThat(staging).isEmptyDirectory());
  }

  @Test
  void rowsAreClassifiedTogether() throws Exception {
    PredictionList answer =
        list(node.post(PATH, "{\"rows\":[{\"age\":22},{\"age\":[1]},{\"age\":null}]}"));

    assertThat(node.receivedRequests())
        .containsExactly("item 1 {age=22}", "item 3 {age=null}", "predict all production 3");
    assertThat(answer.predictions())
        .extracting(ItemPrediction::item)
        .containsExactly("1", "2", "3");
    assertThat(answer.predictions().get(0).classes().get(0).label()).isEqualTo("yes");
    assertThat(answer.predictions().get(1).classes()).isEmpty();
    assertThat(answer.predictions().get(1).error()).contains("The cell \"age\"");
    PredictionList example =
        Json.read(Golden.answer(Route.MODEL_PREDICTIONS).orElseThrow(), PredictionList.class);
    assertThat(answer.notes()).isEqualTo(example.notes());
    assertThat(answer.blobId()).isEqualTo(example.blobId());
  }

  /** These take the paths in memory, from memory to disk, and on disk. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 16, 17, 3000})
  void aBareListHasRows(int rows) throws Exception {
    String body = "[" + String.join(",", Collections.nCopies(rows, "{\"age\":22}")) + "]";

    PredictionList answer = list(node.post(PATH, body));

    assertThat(answer.predictions()).hasSize(rows).allMatch(row -> row.error() == null);
    assertThat(node.receivedRequests())
        .filteredOn(request -> request.endsWith("{age=22}"))
        .hasSize(rows);
  }

  @ParameterizedTest
  @ValueSource(strings = {"NaN", "Infinity", "-Infinity"})
  void aNumberThatJsonLacksGetsAHint(String number) throws Exception {
    String row = "{\"age\":" + number + "}";
    String single = Route.MODEL_PREDICT.with("production");

    for (HttpResponse<String> answer :
        List.of(
            node.post(PATH, "[" + row + "]"),
            node.post(PATH, "[" + "{},".repeat(9000) + row + "]"),
            node.post(single, "{\"row\":" + row + "}"),
            node.post(single, "{\"item\":[" + number + "]}"))) {
      assertThat(TestWebServer.problem(answer).detail()).endsWith("send null for a missing value.");
    }
  }

  @Test
  void numbersAndPicturesCanBeListed() throws Exception {
    node.post(PATH + "?top=10", "{\"items\":[[1,2],[[3],[4]]]}");
    node.post(
        PATH + "?invert=no&fit=whole",
        "{\"pictures\":[\"AAAA\",\"data:image/png;base64,AAAAAA==\",5]}");

    assertThat(node.receivedRequests())
        .containsExactly(
            "item 1 [1, 2]",
            "item 2 [3, 4]",
            "predict all production 10",
            "item 1 3 bytes NO WHOLE",
            "item 2 4 bytes NO WHOLE",
            "predict all production 3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[",
        "[] x",
        "[]}",
        "{}",
        "{\"rows\":{}}",
        "{\"row\":[]}",
        "{\"rows\":[],\"items\":[]}",
        "{\"rows\":[{\"a\":1}",
        "{\"rows\":[{\"a\":1}]} x",
      })
  void aWrongBodyIsRejectedBeforeAnythingIsClassified(String body) throws Exception {
    HttpResponse<String> response = node.post(PATH, body);

    assertThat(TestWebServer.problem(response).code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(response.body()).doesNotContain("Exception", "jackson");
    assertThat(node.receivedRequests()).isEmpty();
  }

  @Test
  void tableIsAnsweredWithItsColumnsAndTwoMore() throws Exception {
    HttpResponse<String> answer =
        send(
            "text/csv",
            "name,prediction\n\"Ö\",old\nB,\n".getBytes(StandardCharsets.UTF_8),
            "text/csv");

    assertThat(answer.headers().firstValue("Content-Type")).hasValue("text/csv; charset=utf-8");
    assertThat(answer.body().lines())
        .containsExactly(
            "name,prediction,prediction_2,probability",
            "\"\"\"Ö\"\"\",old,yes,0.75",
            "B,,yes,0.75");
    String summary = answer.headers().firstValue(PredictionList.HEADER).orElseThrow();
    PredictionList facts =
        Json.read(summary.getBytes(StandardCharsets.UTF_8), PredictionList.class);
    assertThat(facts.predictions()).isEmpty();
    assertThat(facts.notes()).hasSize(1);
  }

  @Test
  void formHasManyPicturesOrOneTable() throws Exception {
    MultipartBody pictures = new MultipartBody();
    for (int i = 0; i < 100; i++) {
      pictures.file("pictures", new byte[i + 1]);
    }
    PredictionList many = list(send(MultipartBody.TYPE, pictures.end(), "*/*"));
    PredictionList rows =
        list(
            send(
                MultipartBody.TYPE,
                new MultipartBody()
                    .file("table", "a,b\n1,2".getBytes(StandardCharsets.UTF_8))
                    .end(),
                "*/*"));

    assertThat(many.predictions()).hasSize(100);
    assertThat(node.receivedRequests()).contains("item ../../pictures 100 bytes AUTO AUTO");
    assertThat(rows.predictions()).hasSize(1);
  }

  @Test
  void otherFormsAndMediaTypesAreRejected() throws Exception {
    byte[] mixed =
        new MultipartBody().file("table", new byte[1]).file("pictures", new byte[1]).end();
    byte[] unknown = new MultipartBody().file("trainImages", new byte[1]).end();
    byte[] nothing = new MultipartBody().field("top", "1").end();

    for (byte[] form : new byte[][] {mixed, unknown, nothing}) {
      assertThat(TestWebServer.problem(send(MultipartBody.TYPE, form, "*/*")).detail())
          .contains("a part \"pictures\"");
    }
    assertThat(TestWebServer.problem(send("image/png", new byte[1], "*/*")).code())
        .isEqualTo(ErrorCode.UNSUPPORTED_MEDIA_TYPE);
    assertThat(TestWebServer.problem(node.post(PATH + "?top=0", "{}")).field()).isEqualTo("top");
    assertThat(node.receivedRequests()).isEmpty();
  }

  private static PredictionList list(HttpResponse<String> answer) throws IOException {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return Json.readStrict(answer.body().getBytes(StandardCharsets.UTF_8), PredictionList.class);
  }

  private HttpResponse<String> send(String type, byte[] body, String accept) throws Exception {
    return node.send(
        node.request(PATH)
            .header("Content-Type", type)
            .header("Accept", accept)
            .POST(BodyPublishers.ofByteArray(body)));
  }
}
