package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.telemetry.Heartbeat;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterThreadsTest {
  private static final Computer LAB = new Computer("lab", 16, 1, null, 12, null, null, null);
  private static final Computer UNMEASURED =
      new Computer("old", 8, 1, null, null, null, null, null);

  @Test
  void theWorkersOfAComputerShareItsThreads() {
    assertThat(of(worker("a", LAB, 1), worker("b", LAB, 1))).isEqualTo(new ClusterThreads(12, 12));
    assertThat(of(worker("a", LAB, 0), worker("b", LAB, 1)).free()).isEqualTo(6);
    assertThat(of(worker("a", LAB, 0), worker("b", LAB, 0)).free()).isEqualTo(1);
  }

  @Test
  void aWorkerThatStatesNoLimitHasOneThread() {
    assertThat(of(worker("a", LAB, 1), worker("b", UNMEASURED, 1), worker("c", UNMEASURED, 0)))
        .isEqualTo(new ClusterThreads(13, 4));
  }

  @Test
  void aClusterWithoutWorkersCountsAsOneThread() {
    assertThat(of()).isEqualTo(new ClusterThreads(1, 1));
  }

  @Test
  void aComputerIsFreeOnlyIfAllItsWorkersAreAndTheOneWithTheDataComesFirst() {
    Computer desk = new Computer("desk", 4, 1, null, 2, null, null, null);
    Computer laptop =
        new Computer("laptop", 4, 1, null, 4, null, new Computer.Work(1, 0, 0, 30.0), null);
    List<Heartbeat.OfWorker> workers =
        List.of(
            worker("laptop-worker-1", laptop, 1),
            worker("worker-1", desk, 1),
            worker("lab-worker-1", LAB, 1),
            worker("lab-worker-2", LAB, 0));

    assertThat(FreeComputers.of(workers)).isEqualTo(new FreeComputers(List.of(2, 4), 30));
    assertThat(FreeComputers.of(workers.subList(1, 3)))
        .isEqualTo(new FreeComputers(List.of(2, 12), 100));
  }

  private static ClusterThreads of(Heartbeat.OfWorker... workers) {
    return ClusterThreads.of(List.of(workers));
  }

  private static Heartbeat.OfWorker worker(String id, Computer computer, int freeSlots) {
    return new Heartbeat.OfWorker(
        new Owner(id, 1),
        0,
        "a",
        "cpu",
        1,
        freeSlots,
        List.of(),
        List.of(),
        List.of(),
        false,
        null,
        Instant.EPOCH,
        computer,
        null);
  }
}
