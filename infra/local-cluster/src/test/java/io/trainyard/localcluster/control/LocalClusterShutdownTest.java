package io.trainyard.localcluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LocalClusterShutdownTest {
  @Test
  void namesOnlyTheProcessesThatAreStopping() {
    assertThat(
            waitingFor(
                worker("worker-1", State.DOWN, null),
                worker("worker-2", State.STOPPING, "saves a checkpoint"),
                worker("of-an-older-supervisor", State.STOPPING, null),
                worker("worker-4", State.UP, null)))
        .containsExactly(
            "Waiting for worker-2, which saves a checkpoint ...",
            "Waiting for of-an-older-supervisor, which shuts down ...");
  }

  @Test
  void namesAStartThatHasNoProcessesYet() {
    assertThat(waitingFor()).singleElement().asString().contains("the start");
  }

  private static List<String> waitingFor(ServiceStatus... services) {
    return LocalClusterShutdown.waitingFor(
        new LocalClusterStatus(
            LocalClusterPhase.STOPPING,
            "default",
            1,
            1,
            1,
            List.of(services),
            Map.of(),
            null,
            null,
            List.of(),
            null,
            null));
  }

  private static ServiceStatus worker(String name, State state, @Nullable String why) {
    return new ServiceStatus(name, ServiceKind.WORKER, null, "", state, why, 0, null);
  }
}
