package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A relay on loopback, whose runs go to a recording master. */
@Timeout(60)
abstract class RelayFixture {
  static final HttpClient HTTP = HttpClient.newHttpClient();
  static final String ARTIFACTS = "/api/2.0/mlflow-artifacts/artifacts";
  static final String MLFLOW = "/api/2.0/mlflow/";

  static final Duration PATIENCE = Duration.ofSeconds(30);
  static final ScriptEnd DONE = new ScriptEnd(RunState.SUCCEEDED, null, 0);
  static final ScriptEnd FAILED = new ScriptEnd(RunState.FAILED, "Broken.", 1);

  final RecordingSink master = new RecordingSink();
  final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
  Spool spool;
  CommandRuns group;
  ScriptRelay relay;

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

  void finish(ScriptEnd end) throws InterruptedException {
    group.start();
    assertThat(group.finish(end, () -> PATIENCE)).isTrue();
  }

  /** Returns the path of the sender's routes. */
  String claim(String source, String process, String name) throws Exception {
    JsonNode answer =
        post(
            "/api/v1/scripts?source=%s&process=%s".formatted(source, process),
            "{'script':{'command':['x']},'name':'%s'}".formatted(name));
    return "/api/v1/runs/" + answer.path("runId").asText();
  }

  JsonNode report(String sender, int step) throws Exception {
    return report(sender, step, "loss");
  }

  JsonNode report(String sender, int step, String name) throws Exception {
    return post(
        sender + "/batches",
        "{'batches':[{'sequence':%d,'points':[{'step':%<d,'at':1,'values':{'%s':1}}]}]}"
            .formatted(step, name));
  }

  static HttpResponse<String> send(String method, String url, String body) throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create(url))
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  JsonNode post(String path, String body) throws Exception {
    HttpResponse<String> answer = send("POST", relay.url() + path, body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return Json.tree(answer.body().getBytes(StandardCharsets.UTF_8));
  }

  void log(String run, int step, Object value) throws Exception {
    post(
        MLFLOW + "runs/log-metric",
        "{'run_id':'%s','key':'loss','value':%s,'step':'%d'}".formatted(run, value, step));
  }

  void update(String run, String status) throws Exception {
    post(MLFLOW + "runs/update", "{'run_id':'%s','status':'%s'}".formatted(run, status));
  }

  List<String> points() throws InterruptedException {
    finish(DONE);
    return master.points();
  }
}
