package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.node.config.Role;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportRouteTest {
  private final TestWebServer node;

  ReportRouteTest(@TempDir Path home) {
    node = new TestWebServer(home, Role.MASTER);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aReportIsAnHtmlFileToSave() throws Exception {
    HttpResponse<String> response = node.get(Route.RUN_REPORT.with("r-1"));

    assertThat(response.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
    assertThat(response.headers().firstValue("Content-Disposition"))
        .contains("attachment; filename=\"report-r-1.html\"");
    assertThat(response.body()).startsWith("<!DOCTYPE html>").contains("Expect about 92 % right");
    assertThat(response.body())
        .contains("<th>output</th><td>dense 10</td><td>10</td><td>15,690</td>");
  }

  @Test
  void aRunWithoutAResultHasNoReport() throws Exception {
    ObjectNode run = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    RunView failed =
        Json.read(Json.bytes(run.put("state", "FAILED").putNull("result")), RunView.class);
    node.fakeBackend.otherAnswer = () -> failed;

    assertThat(TestWebServer.problem(node.get(Route.RUN_REPORT.with("r-1"))).detail())
        .endsWith("is FAILED; only a run that has succeeded has a report.");
  }

  @Test
  void aRunHasAReportAfterItsModelAndDatasetWereRemoved() throws Exception {
    failLookups(ErrorCode.DATASET_NOT_FOUND);

    assertThat(node.get(Route.RUN_REPORT.with("r-1")).body())
        .contains("Expect about", "The model has been removed", "The dataset has been removed");
  }

  @Test
  void anOutageIsNotTakenForARemoval() throws Exception {
    failLookups(ErrorCode.CASSANDRA_UNAVAILABLE);

    assertThat(node.get(Route.RUN_REPORT.with("r-1")).statusCode()).isEqualTo(503);
  }

  private void failLookups(ErrorCode ofDataset) {
    node.fakeBackend.otherAnswer =
        () -> {
          String request = node.receivedRequests().getLast();
          if (request.startsWith("dataset ") || request.startsWith("model ")) {
            throw new TrainyardException(
                request.startsWith("model ") ? ErrorCode.MODEL_NOT_FOUND : ofDataset, "Not there.");
          }
          if (request.startsWith("network ")) {
            return new RunNetwork("r-1", List.of(), List.of(), List.of(), List.of());
          }
          return request.startsWith("metrics ")
              ? FakeBackend.golden(Route.RUN_METRICS, MetricHistory.class)
              : FakeBackend.golden(Route.RUN, RunView.class);
        };
  }
}
