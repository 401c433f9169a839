package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.Counting;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CheckpointRulesTest {
  private static final RunError DISK = RunError.of("IO", "the disk broke");

  private final RunScenario scenario = new RunScenario();
  private final Owner one = scenario.worker("worker-1");

  @Test
  void checkpointCountsOnlyBeyondTheLastOne() {
    scenario.running("a", one).then(saved(1, 10));

    scenario.then(saved(1, 10));
    assertThat(scenario.decision().counted()).isFalse();
    scenario.then(saved(1, 9));
    assertThat(scenario.decision().counted()).isFalse();

    scenario.then(saved(1, 11));
    assertThat(scenario.decision().counted()).isTrue();
  }

  @Test
  void checkpointCountsOnlyFromTheOwnerAndAfterStarted() {
    scenario.submitted("a").opened("a", 1).then(new Claimed("a", 1, one)).then(saved(1, 10));
    assertThat(scenario.decision().counted()).isFalse();

    scenario.then(new Started("a", 1, one, 0, RunScenario.START, RunScenario.START));
    scenario.then(new CheckpointSaved("a", 1, new Owner("worker-1", 77), checkpoint(10, null)));
    assertThat(scenario.decision().counted()).isFalse();
  }

  @Test
  void keepsTheNewestThreeAndTheBest() {
    scenario.running("a", one);
    scenario.then(new CheckpointSaved("a", 1, one, checkpoint(10, 0.8)));
    scenario.then(new CheckpointSaved("a", 1, one, checkpoint(20, 0.9)));
    for (long k = 30; k <= 60; k += 10) {
      scenario.then(new CheckpointSaved("a", 1, one, checkpoint(k, 0.85)));
    }

    assertThat(kept()).containsExactly(20L, 40L, 50L, 60L);
    assertThat(scenario.run("a").checkpoints().best()).get().returns(20L, Checkpoint::iteration);
  }

  @Test
  void resumingFromAnOlderCheckpointDropsLaterOnes() {
    scenario.running("a", one);
    List.of(10L, 20L, 30L).forEach(k -> scenario.then(saved(1, k)));
    lostAndStartedAgain(2, 20);
    assertThat(kept()).containsExactly(10L, 20L);

    scenario.then(saved(2, 25));

    assertThat(scenario.decision().counted()).isTrue();
    assertThat(scenario.run("a").resumeCheckpoint()).get().returns(25L, Checkpoint::iteration);
  }

  @Test
  void attemptThatResumesFromNothingHasNoCheckpoint() {
    scenario.running("a", one).then(saved(1, 10));

    lostAndStartedAgain(2, 0);

    assertThat(scenario.run("a").resumeCheckpoint()).isEmpty();
  }

  @Test
  void onlyAFurtherCheckpointResetsTheRetryCount() {
    scenario.running("a", one).then(saved(1, 30));
    lostAndStartedAgain(2, 10);
    assertThat(scenario.run("a").failedAttempts()).isEqualTo(1);

    scenario.then(saved(2, 30));
    assertThat(scenario.run("a").failedAttempts()).isEqualTo(1);

    scenario.then(saved(2, 31));
    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void runThatAdvancesInEachAttemptNeverReachesTheRetryLimit() {
    scenario.running("a", one);
    for (int attempt = 1; attempt <= 10; attempt++) {
      scenario.then(saved(attempt, attempt * 10L));
      lostAndStartedAgain(attempt + 1, attempt * 10L);
    }

    assertThat(scenario.run("a").state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void clusterRestartsAndOutagesDoNotCountTowardsTheRetryLimit() {
    scenario.running("a", one);
    int attempt = 1;
    for (String why : List.of(EndReasons.CLUSTER_RESTARTED, EndReasons.CANCEL_TIMEOUT)) {
      scenario.then(new AttemptLost("a", attempt, one, why));
      startedAgain(++attempt, 0);
    }
    RunError outage = RunError.of(EndReasons.OUTAGE, "Cassandra is away");
    scenario.then(new AttemptFailed("a", attempt, one, outage, 0));
    startedAgain(++attempt, 0);
    assertThat(scenario.run("a").failedAttempts()).isZero();

    scenario.then(new HandedOver("a", attempt, one, EndReasons.STALLED, 0));
    assertThat(scenario.run("a").failedAttempts()).isEqualTo(1);
  }

  @Test
  void lostAttemptCountsUpToItsCheckpointAndOthersUpToTheirReport() {
    scenario.running("a", one).then(saved(1, 10));
    lostAndStartedAgain(2, 10);
    scenario.then(new HandedOver("a", 2, one, EndReasons.SHUTDOWN, 17));
    startedAgain(3, 10);
    scenario.then(new AttemptFailed("a", 3, one, DISK, 12));
    startedAgain(4, 10);
    scenario.then(new Failed("a", 4, one, DISK, 14));

    assertThat(scenario.run("a").attempts())
        .extracting(Attempt::lastIteration)
        .containsExactly(10L, 17L, 12L, 14L);
    Counting counting = scenario.run("a").counting();
    assertThat(counting.metric(1, 10)).isTrue();
    assertThat(counting.metric(1, 11)).isFalse();
    assertThat(counting.metric(2, 11)).isFalse();
    assertThat(counting.metric(4, 14)).isTrue();
    assertThat(counting.metric(4, 15)).isFalse();
  }

  @Test
  void successKeepsOnlyTheModelAndOtherEndsTheNewestCheckpoint() {
    scenario.running("a", one).then(saved(1, 10)).then(saved(1, 20));
    scenario.then(new Succeeded("a", 1, one, RunScenario.result()));
    assertThat(kept()).isEmpty();

    scenario.running("b", one);
    scenario.then(new CheckpointSaved("b", 1, one, checkpoint(10, null)));
    scenario.then(new CheckpointSaved("b", 1, one, checkpoint(20, null)));
    scenario
        .then(new CancelRequested("b", null, null))
        .then(new HandedOver("b", 1, one, EndReasons.CANCEL, 22));
    assertThat(scenario.run("b").checkpoints().kept())
        .extracting(Checkpoint::iteration)
        .containsExactly(20L);
  }

  @Test
  void lastNetworkStaysIfABetterOneIsTheModelUntilThatIsRemoved() {
    scenario.running("a", one).then(saved(1, 10)).then(saved(1, 20));
    scenario.then(new Succeeded("a", 1, one, RunScenario.resultOfFirstEpoch()));
    assertThat(kept()).containsExactly(20L);
    assertThat(RunBlobIds.of(scenario.registry())).containsExactlyInAnyOrder("m", "c20");

    scenario.then(new ModelRemoved("a", "m"));
    assertThat(kept()).isEmpty();
  }

  @Test
  void olderCheckpointDoesNotStayInPlaceOfTheLastNetwork() {
    scenario.running("a", one).then(saved(1, 10));
    scenario.then(new Succeeded("a", 1, one, RunScenario.resultOfFirstEpoch()));

    assertThat(kept()).isEmpty();
  }

  @Test
  void derivedRunStartsFromItsGivenCheckpointUntilItSavesOne() {
    Lineage parent = new Lineage("p", Lineage.Kind.CONTINUE);
    scenario.then(
        new Submitted(
            "a", RunScenario.spec(), "hash", parent, checkpoint(50, null), null, null, null));
    assertThat(scenario.run("a").resumeCheckpoint()).get().returns(50L, Checkpoint::iteration);

    startedAgain(1, 50);
    scenario.then(saved(1, 50));
    assertThat(scenario.decision().counted()).as("not beyond its starting point").isFalse();
    scenario.then(saved(1, 60));

    assertThat(scenario.run("a").resumeCheckpoint()).get().returns(60L, Checkpoint::iteration);
  }

  private List<Long> kept() {
    return scenario.run("a").checkpoints().kept().stream().map(Checkpoint::iteration).toList();
  }

  private CheckpointSaved saved(int attempt, long iteration) {
    return new CheckpointSaved("a", attempt, one, checkpoint(iteration, null));
  }

  private static Checkpoint checkpoint(long iteration, @Nullable Double accuracy) {
    return new Checkpoint("c" + iteration, 100, 1, iteration, accuracy, null, null);
  }

  private void lostAndStartedAgain(int next, long resumedFrom) {
    scenario.then(new AttemptLost("a", next - 1, one, EndReasons.NO_HEARTBEATS));
    startedAgain(next, resumedFrom);
  }

  private void startedAgain(int attempt, long resumedFrom) {
    scenario
        .opened("a", attempt)
        .then(new Claimed("a", attempt, one))
        .then(new Started("a", attempt, one, resumedFrom, RunScenario.START, RunScenario.START));
  }
}
