package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.config.Role;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelChoiceRoutesTest {
  private TestWebServer node;

  @BeforeEach
  void start(@TempDir Path home) {
    node = new TestWebServer(home, Role.MASTER);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void theTypeAutoLeavesTheChoiceToTheMaster() throws Exception {
    node.send(node.request("/send_task/auto").POST(BodyPublishers.noBody()));

    assertThat(node.receivedRequests()).containsExactly("submit null {} null");
  }

  @Test
  void aPreviewOfUnreadableLayersIsAnAnswerWithAProblem() throws Exception {
    HttpResponse<String> response =
        node.send(
            node.request("/api/v1/networks/cnn/preview")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"layers\":[\"conv 8\",\"pool\"]}")));

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).contains("{\"code\":\"LAYER_UNKNOWN\",\"values\":[2,\"pool\"");
    assertThat(node.receivedRequests()).isEmpty();
  }

  @Test
  void aContinuedRunCannotGetAnotherEncoder() throws Exception {
    HttpResponse<String> response =
        node.send(
            node.request("/api/v1/runs/r/continue")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"epochs\":1,\"encoder\":\"resnet18\"}")));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(node.receivedRequests()).isEmpty();
  }
}
