package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class ScriptRelayTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String MLFLOW = "/api/2.0/mlflow/";

  private final List<String> notices = new CopyOnWriteArrayList<>();
  private Spool spool;
  private ScriptInput input;
  private ScriptRelay relay;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    spool = Spool.lock(folder).orElseThrow();
    input =
        new ScriptInput(
            new BatchCutter(spool, "secret", notices::add),
            spool,
            new ExitReason(),
            notices::add,
            () -> Optional.of("r-1"));
    relay = new ScriptRelay("secret", input, List.of("python", "train.py"));
  }

  @AfterEach
  void stop() throws IOException {
    relay.close();
    spool.close(false);
  }

  private static HttpResponse<String> send(String method, String url, String body)
      throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create(url))
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private JsonNode post(String path, String body) throws Exception {
    HttpResponse<String> answer = send("POST", relay.url() + path, body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return Json.tree(answer.body().getBytes(StandardCharsets.UTF_8));
  }

  private void log(String run, int step, Object value) throws Exception {
    post(
        MLFLOW + "runs/log-metric",
        "{'run_id':'%s','key':'loss','value':%s,'step':'%d'}".formatted(run, value, step));
  }

  private void update(String run, String status) throws Exception {
    post(MLFLOW + "runs/update", "{'run_id':'%s','status':'%s'}".formatted(run, status));
  }

  private List<String> points() throws IOException {
    input.batches().finish();
    return spool.oldest().stream()
        .flatMap(batch -> batch.points().stream())
        .map(point -> point.step() + "=" + point.values().get("loss"))
        .toList();
  }

  @Test
  void metricsWithoutStepsAreCounted() throws Exception {
    log("a", 0, 1);
    log("a", 0, "'NaN'");

    assertThat(points()).containsExactly("0=1.0", "1=NaN");
  }

  @Test
  void aSecondProcessDoublesNothingButALaterRunGoesOn() throws Exception {
    log("first", 1, 1);
    log("twin", 1, 2);
    update("first", "FINISHED");
    log("twin", 2, 2);
    log("later", 1, 3);

    assertThat(points()).containsExactly("1=1.0", "1=3.0");
    assertThat(notices).isNotEmpty();
  }

  @Test
  void underTorchrunNeitherALateRankNorASharedRunDoublesPoints() throws Exception {
    relay.close();
    relay = new ScriptRelay("secret", input, List.of("/venv/bin/torchrun", "train.py"));
    update("shared", "RUNNING");
    log("shared", 1, 1);
    log("shared", 1, 2);
    update("shared", "FINISHED");
    log("late", 1, 3);

    assertThat(points()).containsExactly("1=1.0");
  }

  @Test
  void parametersBecomeSettingsAndTagsStayTagsIfTheyFit() throws Exception {
    post(
        MLFLOW + "runs/create",
        "{'run_name':'mine','tags':[{'key':'mlflow.user','value':'ada'},{'key':'a','value':'1'}]}");
    post(
        MLFLOW + "runs/log-batch",
        "{'params':[{'key':'lr','value':'0.1'}],'tags':[{'key':'a','value':'2'},{'key':'b','value':'%s'}]}"
            .formatted("x".repeat(50)));
    input.batches().finish();

    assertThat(spool.oldest().get(0).config())
        .isEqualTo(Map.of("lr", "0.1", "tags.b", "x".repeat(50)));
    assertThat(spool.read("labels", RunLabels.class))
        .contains(new RunLabels("mine", List.of("a=2")));
  }

  @Test
  void eachBatchOfEachSenderCountsOnce() throws Exception {
    String report =
        "{'batches':[{'sequence':1,'points':[{'step':4,'at':1,'values':{'loss':0.5}}]}]}";
    for (int sender = 0; sender < 2; sender++) {
      String id = post("/api/v1/scripts", "{'script':{'command':['x']}}").path("runId").asText();
      post("/api/v1/runs/" + id + "/batches", report);

      assertThat(post("/api/v1/runs/" + id + "/batches", report).path("sequence").asInt()).isOne();
    }

    assertThat(points()).containsExactly("4=0.5", "4=0.5");
  }

  @Test
  void aWaitingFileIsReplacedByANewerOne() throws Exception {
    for (String name : List.of("first", "best+1.pt", "best%2B1.pt")) {
      send("PUT", relay.url() + "/api/2.0/mlflow-artifacts/artifacts/run/" + name, name);
    }
    spool.remove(spool.nextFile().orElseThrow());

    Spool.KeptFile file = spool.nextFile().orElseThrow();
    assertThat(file.name()).isEqualTo("best+1.pt");
    assertThat(Path.of(file.path())).hasContent("best%2B1.pt");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POST | /secreT/api/2.0/mlflow/runs/create | {} | 403 | PERMISSION_DENIED
          POST | /secret/api/2.0/mlflow/logged-models | {} | 404 | does not support POST logged-models
          POST | /secret/api/v1/runs/other/cancel | {} | 404 | ENDPOINT_NOT_FOUND
          POST | /secret/api/2.0/mlflow/runs/log-metric | {'key':'a','value':'x'} | 400 | INVALID_PARAMETER_VALUE
          POST | /secret/api/2.0/mlflow/runs/log-batch | {'metrics':[7]} | 400 | A key must have
          POST | /secret/api/2.0/mlflow/runs/log-batch | { | 400 | Invalid body
          POST | /secret/api/v1/runs/a/batches | null | 400 | INVALID_REQUEST
          POST | /secret/api/v1/runs/a/batches | {'batches':[{'sequence':0}]} | 400 | numbered from 1
          PUT | /secret/api/v1/runs/a/file?name=..%2Fx | text | 400 | relative path
          """)
  void refusalsHaveAStatusThatNoClientRepeats(
      String method, String path, String body, int status, String text) throws Exception {
    HttpResponse<String> answer = send(method, relay.url().replace("/secret", path), body);

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
    assertThat(spool.isEmpty()).isTrue();
  }

  @Test
  void aLargeBodyIsRefused() throws Exception {
    assertThat(
            send("POST", relay.url() + MLFLOW + "runs/log-batch", " ".repeat(3_000_000))
                .statusCode())
        .isEqualTo(413);
  }

  @Test
  void aSenderLearnsTheIdOfTheRunBesideItsOwn() throws Exception {
    JsonNode answer = post("/api/v1/scripts", "{'script':{'command':['python']}}");

    assertThat(answer.path("id").asText()).isEqualTo("r-1");
    assertThat(answer.path("runId").asText()).isNotEqualTo("r-1");
  }
}
