package io.trainyard.desktop.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.desktop.page.run.TestMaster;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalUseTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0, FINISHED, desktop, 0, IDLE",
    "0, 0, PAUSED,   desktop, 0, IDLE",
    "0, 0, FINISHED, other,   0, SERVING",
    "0, 0, FINISHED, desktop, 1, SERVING",
    "1, 0, FINISHED, desktop, 0, TRAINING",
    "0, 1, FINISHED, other,   0, TRAINING",
    "0, 0, RUNNING,  desktop, 0, TRAINING"
  })
  void trainingComesBeforeThePredictionsOfOthers(
      int queued, int running, String search, String predictedFor, int uploads, LocalUse expected)
      throws IOException {
    ObjectNode searches = golden(Route.SEARCHES);
    searches.path("searches").forEach(stored -> ((ObjectNode) stored).put("state", search));
    String metrics =
        """
        # TYPE
        trainyard_http_predictions_total{client="%s"} 1.0
        trainyard_http_calls_active{node="master-1",pool="calls"} 1.0
        trainyard_http_calls_active{node="master-1",pool="transfers"} %d.0
        """
            .formatted(predictedFor, uploads);
    try (TestMaster master = new TestMaster()) {
      master
          .on(
              "/api/v1/cluster",
              golden(Route.CLUSTER).put("queued", queued).put("running", running))
          .on(Route.SEARCHES.path(), searches)
          .on("/metrics", metrics.getBytes(UTF_8));

      assertThat(LocalUse.of(master.client())).isEqualTo(expected);
    }
  }

  @Test
  void aSilentMasterIsNotTakenForAnIdleOne() {
    try (TestMaster master = new TestMaster()) {
      assertThat(LocalUse.of(master.client())).isEqualTo(LocalUse.UNKNOWN);
    }
  }

  private static ObjectNode golden(Route route) throws IOException {
    return (ObjectNode) Json.tree(Golden.answer(route).orElseThrow());
  }
}
