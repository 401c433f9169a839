package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunView;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the routes of a master read and check bodies and parameters. */
class MasterRequestsTest extends MasterRoutesFixture {
  @Test
  void aSubmissionWithoutABodyUsesTheDefaults() throws Exception {
    HttpResponse<String> response =
        node.send(node.request("/send_task/cnn").POST(BodyPublishers.noBody()));

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(response.headers().firstValue("Location"))
        .contains("/api/v1/runs/r-7f3c2a91d4b04c5e");
    assertThat(node.receivedRequests()).containsExactly("submit CNN {} null");
  }

  @Test
  void aSubmissionPassesOnItsFieldsAndKey() throws Exception {
    HttpResponse<String> response =
        node.send(
            node.request("/send_task/Lstm")
                .header("Content-Type", "application/json; charset=UTF-8")
                .header("Idempotency-Key", "key 1")
                .POST(BodyPublishers.ofString("{\"epochs\":7,\"tags\":[\"a\"]}")));

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(node.receivedRequests())
        .containsExactly("submit LSTM {\"epochs\":7,\"tags\":[\"a\"]} key 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"epochs\":0}|INVALID_HYPERPARAMETER|epochs",
        "{\"epochs\":1000000000}|INVALID_HYPERPARAMETER|epochs",
        "{\"epochs\":1e99}|INVALID_REQUEST|epochs",
        "{\"epochs\":\"3\"}|INVALID_REQUEST|epochs",
        "{\"epochs\":2.5}|INVALID_REQUEST|epochs",
        "{\"learningRate\":-1}|INVALID_HYPERPARAMETER|learningRate",
        "{\"learningRate\":1e308}|INVALID_HYPERPARAMETER|learningRate",
        "{\"learningRate\":NaN}|INVALID_REQUEST|learningRate",
        "{\"batchSize\":true}|INVALID_REQUEST|batchSize",
        "{\"workers\":65}|INVALID_REQUEST|workers",
        "{\"epoch\":3}|INVALID_REQUEST|epoch",
        "{\"name\":\"a\\nb\"}|INVALID_REQUEST|name",
        "{\"name\":\"\\u001b[2J\"}|INVALID_REQUEST|name",
        "{\"tags\":\"a\"}|INVALID_REQUEST|tags",
        "{\"epochs\":1} x|INVALID_REQUEST|",
        "{\"epochs\":1|INVALID_REQUEST|",
        "[1]|INVALID_REQUEST|",
        "null|INVALID_REQUEST|",
        "'\"text\"'|INVALID_REQUEST|",
      })
  void anInvalidSubmissionIsRejectedWithTheFieldsName(String body, ErrorCode code, String field)
      throws Exception {
    HttpResponse<String> response = node.post("/send_task/mlp", body);

    Problem problem = TestWebServer.problem(response);
    assertThat(problem.code()).isEqualTo(code);
    assertThat(problem.status()).isEqualTo(400);
    if (field != null && problem.field() != null) {
      assertThat(problem.field()).isEqualTo(field);
    }
    assertThat(problem.field() == null).isEqualTo(field == null || body.contains("NaN"));
    assertThat(node.receivedRequests()).isEmpty();
    assertThat(response.body()).doesNotContain("Exception", "jackson", "\\u001b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"epochs\":\"3\"}|epochs must be a whole number from 1 to 10000, not \"3\".",
        "{\"epochs\":2.5}|epochs must be a whole number from 1 to 10000, not 2.5.",
        "{\"batchSize\":true}|batchSize must be a whole number from 1 to 65536, not true.",
        "{\"learningRate\":\"x\"}|learningRate must be a number above 0 and at most 10, not \"x\".",
        "{\"tags\":\"a\"}|tags must be a list of texts, not \"a\".",
      })
  void aValueOfTheWrongTypeIsRejectedWithTheAllowedOnes(String body, String detail)
      throws Exception {
    assertThat(TestWebServer.problem(node.post("/send_task/mlp", body)).detail()).isEqualTo(detail);
  }

  @Test
  void anUploadIsChangedAndTheDefaultsOfADatasetAreShown() throws Exception {
    HttpResponse<String> changed = patchUpload("{\"name\":\"b\",\"options\":{\"label\":\"kind\"}}");
    HttpResponse<String> defaults = node.get("/api/v1/datasets/iris/defaults");

    assertThat(changed.statusCode()).isEqualTo(200);
    assertThat(defaults.statusCode()).isEqualTo(200);
    assertThat(defaults.body()).contains("\"model\":\"MLP\",\"hyperparameters\":{");
    assertThat(node.receivedRequests())
        .containsExactly(
            "change u {\"name\":\"b\",\"options\":{\"label\":\"kind\"}}", "defaults iris");
  }

  @Test
  void anUploadIsNotChangedWithoutAKnownField() throws Exception {
    assertThat(TestWebServer.problem(patchUpload("{}")).detail())
        .isEqualTo("Give name, options or both.");
    assertThat(TestWebServer.problem(patchUpload("{\"options\":{\"lable\":\"a\"}}")).field())
        .isEqualTo("lable");
    assertThat(node.receivedRequests()).isEmpty();
  }

  private HttpResponse<String> patchUpload(String body) throws Exception {
    return node.send(
        node.request("/api/v1/uploads/u")
            .header("Content-Type", "application/json")
            .method("PATCH", BodyPublishers.ofString(body)));
  }

  @Test
  void anUnknownModelTypeIsRejected() throws Exception {
    Problem problem = TestWebServer.problem(node.post("/send_task/gan%0d%0aX", "{}"));

    assertThat(problem.code()).isEqualTo(ErrorCode.UNKNOWN_MODEL_TYPE);
    assertThat(problem.detail()).contains("gan??X", "there are MLP, CNN");
  }

  @Test
  void aTooLongIdempotencyKeyIsRejected() throws Exception {
    Problem problem =
        TestWebServer.problem(
            node.send(
                node.request("/send_task/cnn")
                    .header("Idempotency-Key", "k".repeat(201))
                    .POST(BodyPublishers.noBody())));

    assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(problem.field()).isEqualTo("Idempotency-Key");
  }

  @Test
  void queryParametersAreReadAndValidated() throws Exception {
    assertThat(node.get("/api/v1/runs?state=running&limit=3&offset=6").statusCode()).isEqualTo(200);
    assertThat(node.receivedRequests())
        .containsExactly("runs RUNNING null null null FALSE NEWEST 3 6");

    for (String bad :
        List.of("limit=0", "limit=x", "state=gone", "offset=-1", "stat=RUNNING", "q=a&q=b")) {
      Problem problem = TestWebServer.problem(node.get("/api/v1/runs?" + bad));
      assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
      assertThat(problem.field()).isEqualTo(bad.substring(0, bad.indexOf('=')));
    }
    assertThat(node.receivedRequests()).hasSize(1);
  }

  @Test
  void aNumberMayHaveAPlusSign() throws Exception {
    node.get("/api/v1/runs?limit=%2B3&offset=+6");

    assertThat(node.receivedRequests())
        .containsExactly("runs null null null null FALSE NEWEST 3 6");
  }

  @Test
  void repeatedStatesAndTagsAreAllUsed() throws Exception {
    RunView run = FakeBackend.golden(Route.RUNS, RunList.class).runs().get(0);
    node.fakeBackend.otherAnswer = () -> new RunList(List.of(run, run, run), 3);
    String state = "/api/v1/runs?limit=1&offset=1&state=" + run.state();
    String tag = "&tag=" + URLEncoder.encode(run.tags().get(0), StandardCharsets.UTF_8);

    RunList matching = runs(state + "&state=PAUSING" + tag);

    assertThat(matching).isEqualTo(new RunList(List.of(run), 3));
    assertThat(runs(state + tag + "&tag=other").total()).isZero();
    assertThat(runs("/api/v1/runs?state=PAUSING&state=PAUSED").total()).isZero();
  }

  private RunList runs(String path) throws Exception {
    return Json.readStrict(node.get(path).body().getBytes(StandardCharsets.UTF_8), RunList.class);
  }

  @Test
  void mnistIsStoredFromTheRequestedSource() throws Exception {
    String path = Route.STORE_MNIST.path();
    node.send(node.request(path + "?source=synthetic").POST(BodyPublishers.noBody()));
    node.send(node.request(path).POST(BodyPublishers.noBody()));
    node.get(Route.WARM_CACHE.path());
    node.get(Route.WARM_CACHE.path() + "?dataset=fashion");

    assertThat(node.receivedRequests())
        .containsExactly("store SYNTHETIC", "store AUTO", "warm mnist", "warm fashion");
  }

  @Test
  void anAuditUsesTheRequestedWaitingTime() throws Exception {
    node.get("/api/v1/cluster/audit");
    node.get("/api/v1/cluster/audit?waiting=3");
    Problem problem = TestWebServer.problem(node.get("/api/v1/cluster/audit?waiting=0"));

    assertThat(node.receivedRequests()).containsExactly("audit 10", "audit 3");
    assertThat(problem.field()).isEqualTo("waiting");
  }

  @Test
  void onlyJsonBodiesAreAccepted() throws Exception {
    for (String type :
        List.of(
            "text/plain",
            "application/x-www-form-urlencoded",
            "application/json; charset=latin1")) {
      HttpResponse<String> response =
          node.send(
              node.request("/send_task/cnn")
                  .header("Content-Type", type)
                  .POST(BodyPublishers.ofString("{}")));
      assertThat(TestWebServer.problem(response).code())
          .isEqualTo(ErrorCode.UNSUPPORTED_MEDIA_TYPE);
    }
    Problem unwanted =
        TestWebServer.problem(node.post("/api/v1/runs/r-1/cancel", "{\"force\":true}"));
    assertThat(unwanted.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(node.receivedRequests()).isEmpty();
  }
}
