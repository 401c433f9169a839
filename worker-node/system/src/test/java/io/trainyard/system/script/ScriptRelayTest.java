package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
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
  private static final String ARTIFACTS = "/api/2.0/mlflow-artifacts/artifacts";
  private static final String MLFLOW = "/api/2.0/mlflow/";

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final ScriptEnd DONE = new ScriptEnd(RunState.SUCCEEDED, null, 0);
  private static final ScriptEnd FAILED = new ScriptEnd(RunState.FAILED, "Broken.", 1);

  private final RecordingSink master = new RecordingSink();
  private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
  private Spool spool;
  private CommandRuns group;
  private ScriptRelay relay;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    spool = Spool.lock(Files.createDirectory(folder.resolve("spool"))).orElseThrow();
    group = new CommandRuns(spool, master, "secret", () -> cancelled.complete(true));
    relay = new ScriptRelay("secret", group, new ExitReason(), List.of("python", "train.py"));
  }

  @AfterEach
  void stop() {
    relay.close();
    group.close();
  }

  private void finish(ScriptEnd end) throws InterruptedException {
    group.start();
    assertThat(group.finish(end, () -> PATIENCE)).isTrue();
  }

  /** Returns the path of the sender's routes. */
  private String claim(String source, String process, String name) throws Exception {
    JsonNode answer =
        post(
            "/api/v1/scripts?source=%s&process=%s".formatted(source, process),
            "{'script':{'command':['x']},'name':'%s'}".formatted(name));
    return "/api/v1/runs/" + answer.path("runId").asText();
  }

  private JsonNode report(String sender, int step) throws Exception {
    return report(sender, step, "loss");
  }

  private JsonNode report(String sender, int step, String name) throws Exception {
    return post(
        sender + "/batches",
        "{'batches':[{'sequence':%d,'points':[{'step':%<d,'at':1,'values':{'%s':1}}]}]}"
            .formatted(step, name));
  }

  @Test
  void theFirstLoggerKeepsAMetricAndArgumentsYieldToSettings() throws Exception {
    String settings = "{'batches':[{'sequence':9,'config':{%s}}]}";
    String first = claim("wandb", "1", "a");
    var _ = report(first, 1);
    var _ = report(claim("init", "1", "a"), 2);
    post(first + "/batches", settings.formatted("'lr':'own'"));
    post(claim("model", "1", "a") + "/batches", settings.formatted("'lr':'default','seed':'0'"));

    assertThat(points()).containsExactly("1=1.0");
    assertThat(master.config()).isEqualTo(Map.of("lr", "own", "seed", "0"));
  }

  @Test
  void scriptsThatUseMlflowAtTheSameTimeKeepTheirOwnModels() throws Exception {
    String run = "{'run_name':'%s','tags':[{'key':'mlflow.trainyard.process','value':'%<s'}]}";
    post(MLFLOW + "runs/create", run.formatted("a"));
    post(MLFLOW + "runs/create", run.formatted("b"));
    report(claim("model", "a", ""), 1);
    report(claim("model", "b", ""), 2);
    finish(DONE);

    assertThat(Stream.of(1, 2).map(master::training))
        .extracting(it -> it.labels.name(), RecordingSink::points)
        .containsExactly(tuple("a", List.of("1=1.0")), tuple("b", List.of("2=1.0")));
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

  private List<String> points() throws InterruptedException {
    finish(DONE);
    return master.points();
  }

  @Test
  void metricsWithoutStepsAreCounted() throws Exception {
    log("a", 0, 1);
    log("a", 0, "'NaN'");

    assertThat(points()).containsExactly("0=1.0", "1=NaN");
  }

  @Test
  void nestedMlflowRunsAreRunsOfTheirOwn() throws Exception {
    for (String name : List.of("parent", "fold-0", "fold-1")) {
      String id =
          post(MLFLOW + "runs/create", "{'run_name':'%s'}".formatted(name))
              .at("/run/info/run_id")
              .asText();
      log(id, 1, 1);
      send("PUT", relay.url() + ARTIFACTS + "/" + id + "/a.txt", name);
      update(id, name.equals("fold-0") ? "FAILED" : "FINISHED");
    }
    finish(DONE);

    assertThat(List.of(master, master.training(2), master.training(3)))
        .extracting(
            it -> it.labels.name(),
            it -> it.files.get("a.txt"),
            it -> it.points().size(),
            it -> it.end.join().state())
        .containsExactly(
            tuple("parent", "parent", 1, RunState.SUCCEEDED),
            tuple("fold-0", "fold-0", 1, RunState.FAILED),
            tuple("fold-1", "fold-1", 1, RunState.SUCCEEDED));
  }

  @Test
  void sourcesShareATrainingUntilOneOfThemClaimsAgain() throws Exception {
    report(claim("model", "a", ""), 1, "auto/loss");
    report(claim("init", "a", "first"), 2);
    report(claim("model", "b", "other process"), 3);
    report(claim("init", "a", "second"), 4);
    report(claim("model", "a", ""), 5, "auto/loss");
    report(claim("model", "a", ""), 6);
    finish(FAILED);

    assertThat(Stream.of(1, 2, 3, 4).map(master::training))
        .extracting(it -> it.labels.name(), RecordingSink::points, it -> it.end.join().state())
        .containsExactly(
            tuple("first", List.of("1=1.0", "2=1.0"), RunState.FAILED),
            tuple("other process", List.of("3=1.0"), RunState.FAILED),
            tuple("second", List.of("4=1.0", "5=1.0"), RunState.SUCCEEDED),
            tuple(null, List.of("6=1.0"), RunState.FAILED));
  }

  @Test
  void aFurtherRunEndsAtOnceWithMaskedSecretsAndStillTakesLateValues() throws Exception {
    group.first().batches().hide(text -> text.replace("hunter2", "***"));
    var _ = claim("init", "a", "first");
    String second = claim("init", "a", "second");
    post(second + "/batches", "{'batches':[{'sequence':1,'config':{'login':'hunter2'}}]}");
    post(second + "/end", "{'state':'CANCELLED','reason':'hunter2'}");

    assertThat(master.training(2).end.get().reason()).isEqualTo("***");
    master.training(2).state = RunState.CANCELLED;
    assertThat(report(second, 2).path("id").asText()).isEqualTo(TrainingIds.of("r-1", 2));
    finish(DONE);

    assertThat(master.training(2).config()).containsEntry("login", "***");
    assertThat(master.training(2).points()).containsExactly("2=1.0");
    assertThat(cancelled).isNotDone();
  }

  @Test
  void aCancelOfAFurtherRunStopsTheCommand() throws Exception {
    master.training(2).state = RunState.CANCELLED;
    var _ = claim("init", "a", "first");
    var _ = claim("init", "a", "second");

    assertThat(cancelled.get()).isTrue();
  }

  @Test
  void theRunsOfAKilledHostAreDeliveredLater() throws Exception {
    master.away = true;
    for (int step = 1; step <= 3; step++) {
      report(claim("model", "a", "run-" + step), step);
    }
    assertThat(group.finish(FAILED, () -> Duration.ZERO)).isFalse();
    group.close();
    RecordingSink later = new RecordingSink();

    assertThat(ScriptHost.deliver(spool.folder(), later, PATIENCE)).isTrue();

    assertThat(Stream.of(1, 2, 3).map(later::training))
        .extracting(it -> it.labels.name(), RecordingSink::points, it -> it.end.join().state())
        .containsExactly(
            tuple("run-1", List.of("1=1.0"), RunState.FAILED),
            tuple("run-2", List.of("2=1.0"), RunState.SUCCEEDED),
            tuple("run-3", List.of("3=1.0"), RunState.FAILED));
    assertThat(spool.folder()).doesNotExist();
  }

  @Test
  void trainingsBeyondTheLimitAreLeftOutWithANotice() throws Exception {
    for (int step = 1; step <= 103; step++) {
      report(claim("init", "a", ""), step);
    }
    finish(DONE);

    assertThat(master.further).hasSize(99);
    assertThat(master.training(100).points()).containsExactly("100=1.0");
    assertThat(master.notices).filteredOn(it -> it.contains("left out")).hasSize(1);
  }

  @Test
  void underTorchrunNeitherALateRankNorASharedRunDoublesPoints() throws Exception {
    relay.close();
    relay =
        new ScriptRelay(
            "secret", group, new ExitReason(), List.of("/venv/bin/torchrun", "train.py"));
    update("shared", "RUNNING");
    log("shared", 1, 1);
    log("shared", 1, 2);
    update("shared", "FINISHED");
    log("late", 1, 3);

    assertThat(points()).containsExactly("1=1.0");
  }

  @Test
  void parametersBecomeSettingsAndTagsStayTagsIfTheyFit() throws Exception {
    String tags = "[{'key':'mlflow.user','value':'ada'},{'key':'a','value':'1'}]";
    String id =
        post(MLFLOW + "runs/create", "{'run_name':'mine','tags':" + tags + "}")
            .at("/run/info/run_id")
            .asText();
    post(
        MLFLOW + "runs/log-batch",
        "{'run_id':'%s','params':[{'key':'lr','value':'0.1'}],'tags':[{'key':'a','value':'2'},{'key':'b','value':'%s'}]}"
            .formatted(id, "x".repeat(50)));
    finish(DONE);

    assertThat(master.config()).isEqualTo(Map.of("lr", "0.1", "tags.b", "x".repeat(50)));
    assertThat(master.labels).isEqualTo(new RunLabels("mine", List.of("a=2")));
  }

  @Test
  void eachBatchOfEachSenderCountsOnce() throws Exception {
    for (String source : List.of("init", "model")) {
      String report =
          "{'batches':[{'sequence':1,'points':[{'step':4,'at':1,'values':{'%s/loss':0.5}}]}]}"
              .formatted(source);
      String sender = claim(source, "a", "");
      post(sender + "/batches", report);

      assertThat(post(sender + "/batches", report).path("sequence").asInt()).isOne();
    }

    assertThat(points()).containsExactly("4=0.5", "4=0.5");
  }

  @Test
  void aWaitingFileIsReplacedByANewerOne() throws Exception {
    for (String name : List.of("first", "best+1.pt", "best%2B1.pt")) {
      send("PUT", relay.url() + ARTIFACTS + "/run/" + name, name);
    }
    spool.remove(spool.nextFile().orElseThrow());

    Spool.KeptFile file = spool.nextFile().orElseThrow();
    assertThat(file.name()).isEqualTo("best+1.pt");
    assertThat(Path.of(file.path())).hasContent("best%2B1.pt");
  }

  @Test
  void eventsOfTensorBoardBecomePoints() throws Exception {
    // step: 3, summary { value { tag: "loss", simple_value: 0.5 } }
    byte[] event = HexFormat.of().parseHex("10032a0d0a0b0a046c6f7373150000003f");

    post(
        claim("tensorboard", "a", "") + "/events",
        "{'folder':'','events':['%s']}".formatted(Base64.getEncoder().encodeToString(event)));

    assertThat(points()).containsExactly("3=0.5");
  }

  @Test
  void whatMlflowCannotRecordGivesANoticeAndSparesTheRest() throws Exception {
    post(
        MLFLOW + "runs/log-batch",
        "{'run_id':'a','metrics':[7,{'key':'b','value':'x'},{'key':'loss','value':1}]}");
    post(MLFLOW + "model-versions/create", "{'name':'best'}");

    assertThat(send("PUT", relay.url() + ARTIFACTS + "/a/12:00.txt", "").statusCode())
        .isEqualTo(200);
    assertThat(points()).containsExactly("0=1.0");
    assertThat(master.notices).hasSize(4);
  }

  @Test
  void aValueThatMlflowLinksToAModelCountsOnce() throws Exception {
    String metric = "{'run_id':'a','key':'loss','value':1,'timestamp':5%s}";
    post(MLFLOW + "runs/log-metric", metric.formatted(""));
    post(MLFLOW + "runs/log-metric", metric.formatted(",'model_id':'m-1'"));

    assertThat(points()).containsExactly("0=1.0");
  }

  @Test
  void eachLoggedModelIsAFolderOfItsRunAndCanBeReadBack() throws Exception {
    log("a", 1, 1);
    for (String weights : List.of("early", "late")) {
      String folder =
          post(MLFLOW + "logged-models", "{'name':'net','source_run_id':'a'}")
              .at("/model/info/artifact_uri")
              .asText()
              .replace("mlflow-artifacts:", relay.url() + ARTIFACTS);
      send("PUT", folder + "/data/w.pt", weights);
    }

    assertThat(send("GET", relay.url() + ARTIFACTS + "?path=a/net", "").body())
        .contains("\"path\":\"data\"", "\"is_dir\":true");
    assertThat(send("GET", relay.url() + ARTIFACTS + "/a/net/data/w.pt", "").body())
        .isEqualTo("early");
    finish(DONE);
    assertThat(master.files).isEqualTo(Map.of("net/data/w.pt", "early", "net-2/data/w.pt", "late"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POST | /secreT/api/2.0/mlflow/runs/create | {} | 403 | PERMISSION_DENIED
          GET | /secret/api/2.0/mlflow/model-versions/get | {} | 404 | cannot answer GET model-versions/get
          POST | /secret/api/3.0/mlflow/traces/search | {} | 404 | cannot answer POST traces/search
          GET | /secret/api/2.0/mlflow/logged-models/m-1 | {} | 404 | only the models that this script
          GET | /secret/api/2.0/mlflow-artifacts/artifacts/a/../../lock | {} | 404 | can read back only
          POST | /secret/api/v1/runs/a/events | {'events':[null]} | 400 | needs a list of events
          POST | /secret/api/v1/runs/a/events | {'events':['#']} | 400 | Invalid body
          POST | /secret/api/v1/runs/other/cancel | {} | 404 | ENDPOINT_NOT_FOUND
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
            send("POST", relay.url() + MLFLOW + "runs/log-batch", " ".repeat(34_000_000))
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
