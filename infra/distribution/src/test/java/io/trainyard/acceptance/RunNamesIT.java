package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.api.Route;
import io.trainyard.faults.SmallDigitsDataset;
import io.trainyard.localcluster.ServiceKind;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RunNamesIT {
  private static final String RUNS = "/api/v1/runs/";

  private final TestCluster cluster = TestCluster.shared();

  @Test
  void everyRouteTakesTheNameOfARunOrTheStartOfItsId() {
    String id = cancelledRun("by-name");

    for (String reference : new String[] {"by-name", id.substring(0, id.length() - 1)}) {
      assertThat(cluster.getJson(RUNS + reference).path("runId").asText()).isEqualTo(id);
      assertThat(cluster.getJson(RUNS + reference + "/metrics").path("runId").asText())
          .isEqualTo(id);
      assertThat(cluster.get(RUNS + reference + "/logs").statusCode()).isEqualTo(200);
      assertThat(cluster.get(RUNS + reference + "/report").body()).contains(id + " is CANCELLED");
      assertThat(cluster.post(RUNS + reference + "/pause", Map.of()).statusCode()).isEqualTo(409);
    }
    assertThat(cluster.get(Route.EXPORT.path() + "?run=by-name").statusCode()).isEqualTo(200);
    URI worker =
        URI.create(cluster.services(ServiceKind.WORKER).get(0) + "/logs/stream?run=by-name");
    assertThat(cluster.send(cluster.request("/").uri(worker)).body()).contains(id, "event: end");
    assertThat(remove("by-name").statusCode()).isEqualTo(204);
    assertThat(cluster.get(RUNS + "by-name").body()).contains("There is no run by-name.");
  }

  @Test
  void aNameOfSeveralRunsIsRefusedAndAnIdComesFirst() {
    String first = cancelledRun("twins");
    String second = cancelledRun("twins");
    String third = cancelledRun(first);

    HttpResponse<String> refused = remove("twins");

    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(refused.body()).contains("matches 2 runs", first, second);
    assertThat(cluster.getJson(RUNS + first).path("runId").asText()).isEqualTo(first);
    for (String id : new String[] {third, second, first}) {
      assertThat(remove(id).statusCode()).isEqualTo(204);
    }
  }

  private HttpResponse<String> remove(String reference) {
    return cluster.send(cluster.request(RUNS + reference).DELETE());
  }

  private String cancelledRun(String name) {
    cluster.storeSmallDigits();
    Map<String, Object> task =
        Map.of("dataset", SmallDigitsDataset.NAME, "epochs", 1000, "name", name);
    String id = TestCluster.json(cluster.post("/send_task/mlp", task)).path("runId").asText();
    cluster.cancel(id);
    await().until(() -> cluster.getJson(RUNS + id).path("endedAt").isTextual());
    return id;
  }
}
