package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.faults.SmallDigitsDataset;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Submissions with the same key create one run, also if they are sent at the same time. */
@InBothModes
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class IdempotentSubmitIT {
  private final TestCluster cluster;

  IdempotentSubmitIT(Mode mode) {
    cluster = mode.shared();
  }

  @Test
  void fiftySubmissionsWithOneKeyCreateOneRun() {
    cluster.storeSmallDigits();
    String key = "fifty-" + System.nanoTime();

    List<HttpResponse<String>> answers =
        IntStream.range(0, 50).parallel().mapToObj(i -> submit(key, 1)).toList();

    assertThat(answers).allMatch(answer -> answer.statusCode() == 202, "202");
    List<String> runs = answers.stream().map(IdempotentSubmitIT::runId).distinct().toList();
    assertThat(runs).hasSize(1);
    assertThat(submit(key, 2).statusCode()).as("the same key for another request").isEqualTo(422);
    cluster.cancel(runs.get(0));
  }

  private HttpResponse<String> submit(String key, int epochs) {
    byte[] body =
        Json.bytes(
            Map.of("dataset", SmallDigitsDataset.NAME, "epochs", epochs, "units", List.of(8)));
    return cluster.send(
        cluster
            .request("/send_task/mlp")
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
  }

  private static String runId(HttpResponse<String> answer) {
    return TestCluster.json(answer).path("runId").asText();
  }
}
