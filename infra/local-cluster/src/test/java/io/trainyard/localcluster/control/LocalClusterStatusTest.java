package io.trainyard.localcluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Health;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalClusterStatusTest {
  /** One frozen broker can make the master's whole check of Kafka late. */
  @ParameterizedTest
  @CsvSource({"1, DOWN", "3, DEGRADED"})
  void aFailedCheckCallsOnlyASingleBrokerDown(int brokers, Health.State shown) {
    ServiceStatus broker =
        new ServiceStatus(
            "kafka-1", ServiceKind.KAFKA, 7L, "127.0.0.1:1", ServiceStatus.State.UP, null, 0, null);
    LocalClusterStatus status =
        new LocalClusterStatus(
            LocalClusterPhase.READY,
            "full",
            2,
            1,
            1,
            Collections.nCopies(brokers, broker),
            Map.of(),
            null,
            null,
            List.of(),
            null,
            null);

    assertThat(
            status.faultOf(broker, new Health.Dependency("kafka", Health.State.DOWN, null, "late")))
        .contains(shown);
  }

  @ParameterizedTest
  @CsvSource({"UP, 1", "STARTING, 1", "STOPPING, 0"})
  void workersBeyondTheRegularOnesAreExtraUntilTheyStop(ServiceStatus.State third, long extra) {
    List<ServiceStatus> workers =
        Stream.of(ServiceStatus.State.UP, ServiceStatus.State.UP, third)
            .map(
                state ->
                    new ServiceStatus("worker", ServiceKind.WORKER, 7L, "", state, null, 0, null))
            .toList();
    LocalClusterStatus status =
        new LocalClusterStatus(
            LocalClusterPhase.READY,
            "default",
            2,
            1,
            1,
            workers,
            Map.of(),
            null,
            null,
            List.of(),
            null,
            null);

    assertThat(status.countExtraWorkers()).isEqualTo(extra);
  }
}
