package io.trainyard.localcluster.supervise;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceStatusTest {
  @ParameterizedTest
  @CsvSource({
    "kafka, KAFKA, WAITING",
    "cassandra, CASSANDRA, STARTING",
    "redis, REDIS, UP",
    "master, MASTER, SILENT",
    "worker, WORKER, RESTARTING",
    "gateway, GATEWAY, STOPPING",
    "tunnel, TUNNEL, DOWN"
  })
  void readsAndWritesTheJsonOfReleasedSupervisors(String label, ServiceKind kind, State state)
      throws IOException {
    byte[] released =
        """
        {"name": "one", "kind": "%s", "pid": 7, "address": "127.0.0.1:1", "state": "%s",
         "why": null, "restarts": 0, "exitCode": null, "up": %s}
        """
            .formatted(label, state, state == State.UP)
            .getBytes(UTF_8);

    ServiceStatus status = Json.read(released, ServiceStatus.class);

    assertThat(status)
        .isEqualTo(new ServiceStatus("one", kind, 7L, "127.0.0.1:1", state, null, 0, null));
    assertThat(Json.tree(Json.bytes(status))).isEqualTo(Json.tree(released));
  }
}
