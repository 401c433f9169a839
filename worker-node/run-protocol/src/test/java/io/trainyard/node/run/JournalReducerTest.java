package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import org.junit.jupiter.api.Test;

class JournalReducerTest {
  private static final RunError DISK = RunError.of("IO", "the disk broke");

  private final RunScenario scenario = new RunScenario();

  @Test
  void firstSubmissionOfAnIdCounts() {
    scenario.submitted("a").then(Submitted.of("a", RunScenario.spec(), "other"));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").submission().requestHash()).isEqualTo("hash");
  }

  @Test
  void attemptIsOpenedOnlyWithTheNextNumberAndOnlyOnce() {
    scenario.submitted("a").opened("a", 2);
    assertThat(scenario.decision().counted()).isFalse();

    scenario.opened("a", 1);
    assertThat(scenario.decision().counted()).isTrue();
    assertThat(scenario.run("a").state()).isEqualTo(RunState.STARTING);

    scenario.opened("a", 2);
    assertThat(scenario.decision().counted()).isFalse();
  }

  @Test
  void firstClaimOfAnOpenAttemptWins() {
    Owner one = scenario.worker("worker-1");
    Owner two = scenario.worker("worker-2");
    scenario.submitted("a").opened("a", 1).then(new Claimed("a", 1, two));

    scenario.then(new Claimed("a", 1, one));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").phase())
        .isInstanceOfSatisfying(
            RunPhase.Owned.class, owned -> assertThat(owned.owner()).isEqualTo(two));
  }

  @Test
  void claimOfAnExpiredAttemptDoesNotCount() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a").opened("a", 1).then(new ClaimExpired("a", 1));

    scenario.then(new Claimed("a", 1, one));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").state()).isEqualTo(RunState.QUEUED);
  }

  @Test
  void declinedAttemptReturnsToItsOldPositionInTheQueue() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a").submitted("b").opened("a", 1).then(new Declined("a", 1, one, "busy"));

    assertThat(scenario.registry().queuedIds()).containsExactly("a", "b");
    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void onlyTheOwnerThatStartedMaySucceed() {
    Owner one = scenario.worker("worker-1");
    Owner zombie = new Owner("worker-1", one.incarnation() - 1);
    scenario.submitted("a").opened("a", 1).then(new Claimed("a", 1, one));

    scenario.then(new Succeeded("a", 1, one, RunScenario.result()));
    assertThat(scenario.decision().counted()).as("before its Started").isFalse();

    scenario.then(new Started("a", 1, one, 0, RunScenario.START, RunScenario.START));
    scenario.then(new Succeeded("a", 1, zombie, RunScenario.result()));
    assertThat(scenario.decision().counted()).as("from an older process").isFalse();

    scenario.then(new Succeeded("a", 1, one, RunScenario.result()));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.SUCCEEDED);
    assertThat(scenario.registry().dispatched()).isEmpty();
  }

  @Test
  void startedCountsOnce() {
    Owner one = scenario.worker("worker-1");
    scenario
        .running("a", one)
        .then(new Started("a", 1, one, 7, RunScenario.START, RunScenario.START));

    assertThat(scenario.decision().counted()).isFalse();
  }

  @Test
  void lostAttemptIsQueuedAgainAndEventsOfItsOldOwnerDoNotCount() {
    Owner one = scenario.worker("worker-1");
    scenario.running("a", one).then(new AttemptLost("a", 1, one, EndReasons.PROCESS_ENDED));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.QUEUED);

    scenario.opened("a", 2).then(new Succeeded("a", 1, one, RunScenario.result()));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").state()).isEqualTo(RunState.STARTING);
  }

  @Test
  void attemptLostForAnotherOwnerDoesNotCount() {
    Owner one = scenario.worker("worker-1");
    scenario.running("a", one);

    scenario.then(new AttemptLost("a", 1, new Owner("worker-1", 99), "gone"));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void thirdFailedAttemptEndsTheRun() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a");
    for (int attempt = 1; attempt <= RetryRules.MAX_FAILED_ATTEMPTS; attempt++) {
      scenario
          .opened("a", attempt)
          .then(new Claimed("a", attempt, one))
          .then(new AttemptFailed("a", attempt, one, DISK, 0));
    }

    assertThat(scenario.run("a").phase())
        .isInstanceOfSatisfying(
            RunPhase.Failed.class,
            failed -> assertThat(failed.error().code()).isEqualTo(EndReasons.POISON));
  }

  @Test
  void shutdownsDoNotCountTowardsTheRetryLimit() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a");
    for (int attempt = 1; attempt <= 10; attempt++) {
      scenario
          .opened("a", attempt)
          .then(new Claimed("a", attempt, one))
          .then(new HandedOver("a", attempt, one, EndReasons.SHUTDOWN, 0));
    }

    assertThat(scenario.run("a").state()).isEqualTo(RunState.QUEUED);
    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void cancelTakesEffectAtOnceWithoutAnOwner() {
    Owner one = scenario.worker("worker-1");
    scenario.submitted("a").then(new CancelRequested("a", null, null));
    scenario.submitted("b").opened("b", 1).then(new CancelRequested("b", null, null));
    scenario.then(new Claimed("b", 1, one));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);
    assertThat(scenario.run("b").state()).isEqualTo(RunState.CANCELLED);
    assertThat(scenario.registry().queuedIds()).isEmpty();
  }

  @Test
  void cancelOfAnOwnedRunWaitsForItsOwner() {
    Owner one = scenario.worker("worker-1");
    scenario.running("a", one).then(new CancelRequested("a", null, null));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.RUNNING);

    scenario.then(new HandedOver("a", 1, one, EndReasons.CANCEL, 5));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void successWinsOverAPendingCancel() {
    Owner one = scenario.worker("worker-1");
    scenario
        .running("a", one)
        .then(new CancelRequested("a", null, null))
        .then(new Succeeded("a", 1, one, RunScenario.result()));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.SUCCEEDED);
  }

  @Test
  void losingTheOwnerOfARunBeingCancelledCancelsIt() {
    Owner one = scenario.worker("worker-1");
    scenario
        .running("a", one)
        .then(new CancelRequested("a", null, null))
        .then(new AttemptLost("a", 1, one, EndReasons.PROCESS_ENDED));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void endedRunCanNeitherBeCancelledNorFail() {
    Owner one = scenario.worker("worker-1");
    scenario.running("a", one).then(new Succeeded("a", 1, one, RunScenario.result()));

    scenario.then(new Failed("a", 1, one, DISK, 1));
    assertThat(scenario.decision().counted()).isFalse();

    scenario.then(new CancelRequested("a", null, null));
    assertThat(scenario.decision())
        .isEqualTo(new EventDecision.Rejected(RunState.SUCCEEDED, "the run has ended"));
  }

  @Test
  void idOfARemovedRunStaysTaken() {
    scenario.submitted("a").then(new Removed("a"));
    assertThat(scenario.decision()).isInstanceOf(EventDecision.Rejected.class);

    scenario.then(new CancelRequested("a", null, null)).then(new Removed("a"));
    assertThat(scenario.registry().find("a")).isEmpty();

    scenario.submitted("a");
    assertThat(scenario.decision().counted()).isFalse();
  }

  @Test
  void modelCanBeRemovedOnce() {
    Owner one = scenario.worker("worker-1");
    scenario.running("a", one).then(new Succeeded("a", 1, one, RunScenario.result()));

    scenario.then(new ModelRemoved("a", "m"));
    assertThat(scenario.run("a").modelRemoved()).isTrue();

    scenario.then(new ModelRemoved("a", "m"));
    assertThat(scenario.decision().counted()).isFalse();
  }

  @Test
  void eventOfAnUnknownRunChangesNothing() {
    scenario.then(new CancelRequested("nobody", null, null));

    assertThat(scenario.decision()).isEqualTo(new EventDecision.UnknownRun());
    assertThat(scenario.registry().runs()).isEmpty();
  }
}
