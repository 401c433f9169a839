package io.trainyard.localcluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.cluster.Health;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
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
            status.faultOf(broker, Health.Dependency.of("kafka", Health.State.DOWN, null, "late")))
        .contains(shown);
  }

  @ParameterizedTest
  @CsvSource({"UP, 1", "STARTING, 1", "STOPPING, 0"})
  void workersBeyondTheRegularOnesAreExtraUntilTheyStop(ServiceStatus.State third, long extra) {
    List<ServiceStatus> workers =
        Stream.of(ServiceStatus.State.UP, ServiceStatus.State.UP, third)
            .map(state ->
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

  @ParameterizedTest
  @CsvSource({
    "MASTER, RESTARTING, RESTARTING, true",
    "MASTER, STARTING, STARTING, true",
    "MASTER, SILENT, SILENT, true",
    "MASTER, UP, UP, false",
    "KAFKA, STARTING, RESTARTING, true",
    "KAFKA, STARTING, UP, false",
    "WORKER, STARTING, STARTING, false"
  })
  void aStartWaitsForWhatRequestsNeed(
      ServiceKind kind, ServiceStatus.State first, ServiceStatus.State second, boolean waits) {
    List<ServiceStatus> services =
        Stream.of(first, second)
            .map(state -> new ServiceStatus("one", kind, 7L, "", state, null, 0, null))
            .toList();
    LocalClusterStatus status =
        new LocalClusterStatus(
            LocalClusterPhase.READY,
            "full",
            2,
            1,
            1,
            services,
            Map.of(),
            null,
            null,
            List.of(),
            null,
            null);

    assertThat(status.awaited().isPresent()).isEqualTo(waits);
  }

  @Test
  void theWaitEndsIfTheMasterKeepsFailingOrStaysSilent() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    RestartWait wait = new RestartWait(now::get);
    wait.check(master(ServiceStatus.State.RESTARTING, "ended with exit code 137", 5));
    wait.check(master(ServiceStatus.State.STARTING, null, 7));

    assertThatThrownBy(
            () -> wait.check(master(ServiceStatus.State.RESTARTING, "ended with exit code 1", 7)))
        .hasMessageStartingWith("master-1 is not ready: it ended with exit code 1.");
    now.set(Instant.EPOCH.plusSeconds(601));
    assertThatThrownBy(() -> wait.check(master(ServiceStatus.State.SILENT, null, 7)))
        .hasMessageContaining("does not answer");
  }

  private static ServiceStatus master(
      ServiceStatus.State state, @Nullable String why, int restarts) {
    return new ServiceStatus("master-1", ServiceKind.MASTER, null, "", state, why, restarts, null);
  }
}
