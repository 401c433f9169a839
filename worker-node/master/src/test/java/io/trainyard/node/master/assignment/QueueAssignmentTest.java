package io.trainyard.node.master.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class QueueAssignmentTest {
  private final RunScenario scenario = new RunScenario();

  @Test
  void assignsQueuedRunsToFreeSlotsInOrder() {
    Owner one = scenario.worker("worker-1");
    Owner two = scenario.worker("worker-2");
    scenario.submitted("a").submitted("b").submitted("c");

    assertThat(plan(List.of(heartbeat(two, 1), heartbeat(one, 1)), QueueAssignmentTest::ready))
        .containsExactly("a on worker-1", "b on worker-2");
  }

  @Test
  void aRunKeepsItsTurnWhileItsDatasetIsLookedUp() {
    Owner one = scenario.worker("worker-1");
    Owner two = scenario.worker("worker-2");
    scenario.submitted("looked up").submitted("b").submitted("c");

    assertThat(plan(List.of(heartbeat(one, 1)), QueueAssignmentTest::ready)).isEmpty();
    assertThat(plan(List.of(heartbeat(one, 1), heartbeat(two, 1)), QueueAssignmentTest::ready))
        .containsExactly("b on worker-1");
  }

  @Test
  void slotOfAnOpenedAttemptIsNotFree() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a").submitted("b").then(new AttemptOpened("a", 1, "worker-1", "d", null));

    assertThat(plan(List.of(heartbeat(one, 1)), QueueAssignmentTest::ready)).isEmpty();
  }

  @Test
  void heartbeatOfAnOlderProcessOffersNoSlots() {
    Owner old = scenario.worker("worker-1");
    scenario.worker("worker-1");
    scenario.submitted("a");

    assertThat(plan(List.of(heartbeat(old, 1)), QueueAssignmentTest::ready)).isEmpty();
  }

  @Test
  void workerWithoutPartitionsGetsNoRuns() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a");

    assertThat(plan(List.of(heartbeat(one, 1, List.of())), QueueAssignmentTest::ready)).isEmpty();
  }

  @Test
  void workerThatDidNotClaimIsChosenAgainOnlyIfThereIsNoOther() {
    Owner one = scenario.worker("worker-1");
    Owner two = scenario.worker("worker-2");
    scenario.submitted("a").opened("a", 1).then(new ClaimExpired("a", 1));

    assertThat(plan(List.of(heartbeat(one, 1), heartbeat(two, 1)), QueueAssignmentTest::ready))
        .containsExactly("a on worker-2");
    assertThat(plan(List.of(heartbeat(one, 1)), QueueAssignmentTest::ready))
        .containsExactly("a on worker-1");
  }

  @Test
  void runThatIsNotReadyLetsTheNextOneStart() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a").submitted("b");

    assertThat(
            plan(
                List.of(heartbeat(one, 1)),
                run -> run.id().equals("a") ? Optional.empty() : Optional.of("d")))
        .containsExactly("b on worker-1");
  }

  @Test
  void slotOfAPendingOpeningIsNotUsedTwice() {
    Owner one = scenario.worker("worker-1");
    Owner two = scenario.worker("worker-2");
    scenario.submitted("a").submitted("b").submitted("c");
    AttemptOpened pending = new AttemptOpened("a", 1, "worker-1", "d", null);

    assertThat(plan(List.of(heartbeat(one, 1)), pending)).isEmpty();
    assertThat(plan(List.of(heartbeat(one, 1), heartbeat(two, 1)), pending))
        .containsExactly("b on worker-2");
  }

  @Test
  void runThatOvertakesAPendingOneGetsAnotherWorker() {
    Owner one = scenario.worker("worker-1");
    Owner two = scenario.worker("worker-2");
    scenario.submitted("first").submitted("second");

    // The later run was alone in the queue when it got worker-1.
    AttemptOpened pending = new AttemptOpened("second", 1, "worker-1", "d", null);

    assertThat(plan(List.of(heartbeat(one, 1), heartbeat(two, 1)), pending))
        .containsExactly("first on worker-2");
  }

  private List<String> plan(
      List<Heartbeat.OfWorker> workers, Function<Run, Optional<String>> ready) {
    return plan(workers, ready, id -> Optional.empty());
  }

  private List<String> plan(List<Heartbeat.OfWorker> workers, AttemptOpened pending) {
    return plan(
        workers,
        QueueAssignmentTest::ready,
        id -> Optional.<JournalEvent>of(pending).filter(event -> id.equals(pending.runId())));
  }

  private List<String> plan(
      List<Heartbeat.OfWorker> workers,
      Function<Run, Optional<String>> ready,
      Function<String, Optional<JournalEvent>> pending) {
    return QueueAssignment.plan(
            scenario.registry(), workers, run -> run.id().equals("looked up"), ready, pending)
        .stream()
        .map(o -> o.run().id() + " on " + o.worker().owner().workerId())
        .toList();
  }

  private static Optional<String> ready(Run run) {
    return Optional.of("dataset of " + run.id());
  }

  private static Heartbeat.OfWorker heartbeat(Owner owner, int free) {
    return heartbeat(owner, free, List.of(0));
  }

  private static Heartbeat.OfWorker heartbeat(Owner owner, int free, List<Integer> partitions) {
    return new Heartbeat.OfWorker(
        owner,
        0,
        "http://127.0.0.1:8000",
        "cpu",
        1,
        free,
        partitions,
        List.of(),
        List.of(),
        false,
        null,
        Instant.EPOCH,
        null,
        null);
  }

  @Test
  void runsStartAtTheDataThenOnIdleComputersThenOnTheMostFreeThreads() {
    List<Heartbeat.OfWorker> workers =
        List.of(
            on("desk", 2, "worker-1"),
            on("desk", 2, "worker-2"),
            on("air", 1, "air-worker-1"),
            on("pro", 8, "pro-worker-1"),
            on("pro", 8, "pro-worker-2"));
    scenario.submitted("a").submitted("b").submitted("c").submitted("d");

    assertThat(plan(workers, QueueAssignmentTest::ready))
        .containsExactly(
            "a on worker-1", "b on pro-worker-1", "c on air-worker-1", "d on pro-worker-2");
  }

  private Heartbeat.OfWorker on(String computer, int threads, String worker) {
    return heartbeat(scenario.worker(worker), 1)
        .on(new Computer(computer, threads, 0, null, threads, null, null, null));
  }
}
