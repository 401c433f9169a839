package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.run.RunState;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptRelayTest extends RelayFixture {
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
  void eventsOfTensorBoardBecomePoints() throws Exception {
    // step: 3, summary { value { tag: "loss", simple_value: 0.5 } }
    byte[] event = HexFormat.of().parseHex("10032a0d0a0b0a046c6f7373150000003f");

    post(
        claim("tensorboard", "a", "") + "/events",
        "{'folder':'','events':['%s']}".formatted(Base64.getEncoder().encodeToString(event)));

    assertThat(points()).containsExactly("3=0.5");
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
