package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.config.Role;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleRouteTest {
  @Test
  void samplesCanBeAskedForByPosition(@TempDir Path home) throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      String samples = "/api/v1/datasets/b/samples?";
      assertThat(node.get(samples + "split=test&item=17&item=3").statusCode()).isEqualTo(200);
      for (String wrong :
          List.of("split=test", "item=-1", "split=all&item=1", "item=1&".repeat(101))) {
        assertThat(node.get(samples + wrong).statusCode()).as(wrong).isEqualTo(400);
      }
      assertThat(node.receivedRequests()).containsExactly("dataset b", "items b TEST [17, 3]");
    }
  }
}
