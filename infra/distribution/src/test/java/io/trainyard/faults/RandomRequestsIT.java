package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users pause, resume, cancel and steer runs at random, also while a worker is killed. */
@Tag("fault")
@InBothModes
class RandomRequestsIT extends FaultTest {
  private static final int REQUESTS = 25;

  RandomRequestsIT(Mode mode) {
    super(mode);
  }

  @Test
  void aRunThatIsPausedWhenItsWorkerIsKilledResultsInTheSameModel() {
    FaultMeasurement measurement = cluster.measure("pause and worker killed");
    ReferenceRun reference = cluster.referenceRun(null);
    String model = reference.model();
    String run = submit(reference.task());
    RunView before = cluster.awaitFirstCheckpoint(run);

    Instant moment = Instant.now();
    cluster.runs().pause(run);
    RunView paused =
        cluster.awaitRun(run, view -> view.state() == RunState.PAUSED, FaultTestCluster.TIMEOUT);
    measurement.print("PAUSED after", Duration.between(moment, paused.since()));
    cluster.runs().resume(run);
    RunView second =
        cluster.awaitRun(run, RandomRequestsIT::trainsInSecondAttempt, FaultTestCluster.TIMEOUT);
    cluster.processes().kill(Objects.requireNonNull(second.worker()));
    cluster.runs().pause(run);
    cluster.awaitRun(run, view -> view.state() == RunState.PAUSED, FaultTestCluster.TIMEOUT);
    cluster.runs().resume(run);

    RunView end = cluster.awaitEnd(run);
    assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
    assertThat(FaultTestCluster.modelOf(end)).isEqualTo(model);
    assertThat(Objects.requireNonNull(end.attempts().get(1).resumedFrom()))
        .isGreaterThanOrEqualTo(Objects.requireNonNull(before.checkpoint()).iteration());
  }

  private static boolean trainsInSecondAttempt(RunView run) {
    return run.attempts().size() == 2 && run.state() == RunState.RUNNING;
  }

  @Test
  void aRunIsCancelledAlthoughItsWorkerWasKilled() {
    FaultMeasurement measurement = cluster.measure("cancel after worker killed");
    String run = submit(FaultTasks.endless());
    RunView before = cluster.awaitCheckpoint(run);

    cluster.processes().kill(Objects.requireNonNull(before.worker()));
    Instant moment = Instant.now();
    cluster.runs().cancel(run);

    RunView end = cluster.awaitEnd(run);
    assertThat(end.state()).isEqualTo(RunState.CANCELLED);
    measurement.print("CANCELLED", moment, end.since(), Duration.ofSeconds(20));
  }

  @Test
  void randomRequestsAreDoneOrRejectedBecauseOfTheState() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    FaultMeasurement measurement = cluster.measure("random requests, seed " + seed);
    List<String> runs =
        List.of(
            submit(FaultTasks.endless()),
            submit(FaultTasks.endless()),
            submit(FaultTasks.endless()));
    int rejected = 0;
    for (int i = 0; i < REQUESTS; i++) {
      String run = runs.get(random.nextInt(runs.size()));
      rejected += request(run, random) ? 0 : 1;
    }
    measurement.print("done", REQUESTS - rejected + ", rejected " + rejected);
    RunState last = cluster.runs().find(runs.get(0)).state();
    if (last == RunState.PAUSED || last == RunState.PAUSING) {
      cluster.runs().resume(runs.get(0));
    }
    runs.stream().skip(1).forEach(this::cancel);
    assertThat(cluster.finishAfterEpoch(runs.get(0)).losses()).isZero();
  }

  /** Sends a random request. False if the state of the run did not allow it. */
  private boolean request(String run, Random random) {
    try {
      switch (random.nextInt(4)) {
        case 0 ->
            assertThat(cluster.runs().pause(run).state()).isIn(RunState.PAUSING, RunState.PAUSED);
        case 1 -> assertThat(cluster.runs().resume(run).state()).isNotEqualTo(RunState.PAUSED);
        case 2 ->
            cluster.runs().steer(run, new SteerRequest(0.0005 + random.nextDouble() / 1000, null));
        default -> awaitChange(run);
      }
      return true;
    } catch (TrainyardException e) {
      assertThat(e.code()).as(e.getMessage()).isEqualTo(ErrorCode.ILLEGAL_TRANSITION);
      return false;
    }
  }

  /** Waits until the run changes, if a worker trains it. */
  private void awaitChange(String run) {
    RunView before = cluster.runs().find(run);
    if (before.worker() != null && before.state() != RunState.PAUSED) {
      cluster.awaitRun(run, now -> !Objects.equals(now, before), FaultTestCluster.TIMEOUT);
    }
  }

  private void cancel(String run) {
    cluster.runs().cancel(run);
    assertThat(cluster.awaitEnd(run).state()).isEqualTo(RunState.CANCELLED);
  }
}
