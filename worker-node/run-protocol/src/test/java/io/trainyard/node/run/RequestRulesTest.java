package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SteerKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestRulesTest {
  private static final RunError DISK = RunError.of("IO", "the disk broke");

  private final RunScenario scenario = new RunScenario();
  private final Owner one = scenario.worker("worker-1");

  @Test
  void pausingAQueuedRunTakesEffectAtOnce() {
    scenario.submitted("a").then(new PauseRequested("a", null));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);
    assertThat(scenario.registry().queuedIds()).isEmpty();
  }

  @Test
  void pausingAnOpenRunClosesTheAttemptSoThatNoClaimCounts() {
    scenario.submitted("a").opened("a", 1).then(new PauseRequested("a", null));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);
    assertThat(scenario.registry().dispatched()).isEmpty();

    scenario.then(new Claimed("a", 1, one));

    assertThat(scenario.decision().counted()).isFalse();
    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);
  }

  @Test
  void pausingAnOwnedRunFreesTheSlotWhenItsOwnerHandsItOver() {
    scenario.running("a", one).then(new PauseRequested("a", null));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSING);
    assertThat(scenario.registry().dispatched()).containsExactly("a");

    scenario.then(new HandedOver("a", 1, one, EndReasons.PAUSE, 7));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);
    assertThat(scenario.registry().dispatched()).isEmpty();
    assertThat(scenario.run("a").lastAttempt()).get().returns(7L, Attempt::lastIteration);
  }

  @Test
  void pauseRequestedBeforeTheStartStillHoldsAfterIt() {
    scenario
        .submitted("a")
        .opened("a", 1)
        .then(new Claimed("a", 1, one))
        .then(new PauseRequested("a", null))
        .then(new Started("a", 1, one, 0, RunScenario.START, RunScenario.START));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSING);

    scenario.then(new HandedOver("a", 1, one, EndReasons.PAUSE, 0));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);
  }

  @Test
  void pausedRunIsNotOpenedUntilItIsResumed() {
    scenario.submitted("a").then(new PauseRequested("a", null)).opened("a", 1);
    assertThat(scenario.decision().counted()).isFalse();

    scenario.then(new ResumeRequested("a", null)).opened("a", 1);
    assertThat(scenario.decision().counted()).isTrue();
  }

  @Test
  void resumedRunReturnsToItsOldPositionInTheQueue() {
    scenario.submitted("a").submitted("b").then(new PauseRequested("a", null));

    scenario.then(new ResumeRequested("a", null));

    assertThat(scenario.registry().queuedIds()).containsExactly("a", "b");
  }

  @Test
  void resumeWhilePausingLetsTheOwnerContinue() {
    scenario
        .running("a", one)
        .then(new PauseRequested("a", null))
        .then(new ResumeRequested("a", null));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.RUNNING);
    assertThat(scenario.run("a").reason()).isEqualTo("runs on worker-1");
  }

  @Test
  void runHandedOverBeforeItsOwnerReadTheResumeIsQueuedAgain() {
    scenario
        .running("a", one)
        .then(new PauseRequested("a", null))
        .then(new ResumeRequested("a", null));

    scenario.then(new HandedOver("a", 1, one, EndReasons.PAUSE, 7));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.QUEUED);
    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void resumeResetsTheRetryCount() {
    scenario
        .submitted("a")
        .opened("a", 1)
        .then(new Claimed("a", 1, one))
        .then(new AttemptFailed("a", 1, one, DISK, 0))
        .then(new PauseRequested("a", null));
    assertThat(scenario.run("a").failedAttempts()).isEqualTo(1);

    scenario.then(new ResumeRequested("a", null));

    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void resumeIsRejectedUnlessPaused() {
    scenario.submitted("a").submitted("b").opened("b", 1).running("c", one);

    for (String id : List.of("a", "b", "c")) {
      assertRejected(new ResumeRequested(id, null));
    }
  }

  @Test
  void pausingAPausedRunIsRejectedAndPausingAgainChangesNothing() {
    scenario.submitted("a").then(new PauseRequested("a", null));
    assertRejected(new PauseRequested("a", null));

    scenario.running("b", one).then(new PauseRequested("b", null));
    Run before = scenario.run("b");
    scenario.then(new PauseRequested("b", null));
    assertThat(scenario.run("b")).isEqualTo(before);
  }

  @Test
  void cancellingAPausedRunEndsIt() {
    scenario
        .submitted("a")
        .then(new PauseRequested("a", null))
        .then(new CancelRequested("a", null, null));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void cancelReplacesAPauseAndCannotBeUndone() {
    scenario
        .running("a", one)
        .then(new PauseRequested("a", null))
        .then(new CancelRequested("a", null, null));

    assertRejected(new PauseRequested("a", null));
    assertRejected(new ResumeRequested("a", null));
    scenario.then(new HandedOver("a", 1, one, EndReasons.PAUSE, 3));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void cancelRequestedBeforeTheStartIsStillShownAfterIt() {
    scenario
        .submitted("a")
        .opened("a", 1)
        .then(new Claimed("a", 1, one))
        .then(new CancelRequested("a", null, null))
        .then(new Started("a", 1, one, 0, RunScenario.START, RunScenario.START));

    assertThat(scenario.run("a").reason()).isEqualTo("is being cancelled");
  }

  @Test
  void cancelAndPauseTakeEffectEvenAtTheRetryLimit() {
    for (String id : List.of("a", "b")) {
      scenario.submitted(id);
      for (int attempt = 1; attempt < RetryRules.MAX_FAILED_ATTEMPTS; attempt++) {
        claimed(id, attempt).then(new AttemptFailed(id, attempt, one, DISK, 0));
      }
      claimed(id, RetryRules.MAX_FAILED_ATTEMPTS);
    }

    scenario.then(new PauseRequested("a", null)).then(new CancelRequested("b", null, null));
    for (String id : List.of("a", "b")) {
      scenario.then(
          new AttemptLost(id, RetryRules.MAX_FAILED_ATTEMPTS, one, EndReasons.NO_HEARTBEATS));
    }

    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);
    assertThat(scenario.run("b").state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void cancelAndPauseTakeEffectWhenTheyTimeOut() {
    scenario.running("a", one).then(new PauseRequested("a", null));
    scenario.then(new AttemptLost("a", 1, one, EndReasons.PAUSE_TIMEOUT));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.PAUSED);

    scenario.running("b", one).then(new CancelRequested("b", null, null));
    scenario.then(new AttemptLost("b", 1, one, EndReasons.CANCEL_TIMEOUT));
    assertThat(scenario.run("b").state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void successWinsOverAPendingPause() {
    scenario
        .running("a", one)
        .then(new PauseRequested("a", null))
        .then(new Succeeded("a", 1, one, RunScenario.result()));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.SUCCEEDED);
  }

  @Test
  void endedRunAcceptsOnlyAnnotations() {
    scenario.running("a", one).then(new Succeeded("a", 1, one, RunScenario.result()));

    for (RunEvent event :
        List.<RunEvent>of(
            new PauseRequested("a", null),
            new ResumeRequested("a", null),
            new SteerRequested("a", SteerKey.LEARNING_RATE, 0.1),
            new PriorityChanged("a", 3))) {
      assertRejected(event);
    }
    scenario.then(new Annotated("a", "best", List.of("keep"), null, true, null, null, null));
    scenario.then(new Annotated("a", null, null, "of all", null, null, null, null));

    assertThat(scenario.run("a").annotations())
        .isEqualTo(new RunAnnotations("best", List.of("keep"), "of all", true, null, null, null));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.SUCCEEDED);
  }

  @Test
  void queueIsSortedByPriorityThenBySubmission() {
    scenario
        .submitted("a")
        .submitted("b")
        .then(new Submitted("c", RunScenario.spec(), "hash", null, null, 5, null, null))
        .submitted("d");
    assertThat(scenario.registry().queuedIds()).containsExactly("c", "a", "b", "d");

    scenario.then(new PriorityChanged("d", 5)).then(new PriorityChanged("c", -1));

    assertThat(scenario.registry().queuedIds()).containsExactly("d", "a", "b", "c");
    assertThat(scenario.registry().countAhead(scenario.run("b"))).isEqualTo(2);
  }

  @Test
  void priorityChangedWhileRunningHoldsWhenQueuedAgain() {
    scenario.running("a", one).submitted("b").then(new PriorityChanged("a", -5));
    scenario.then(new AttemptLost("a", 1, one, EndReasons.NO_HEARTBEATS));

    assertThat(scenario.registry().queuedIds()).containsExactly("b", "a");
  }

  @Test
  void aStopResumesAPausedRunSoThatAWorkerMakesItsModel() {
    scenario.running("a", one).then(new PauseRequested("a", null));
    scenario.then(new HandedOver("a", 1, one, EndReasons.PAUSE, 7));

    scenario.then(new SteerRequested("a", SteerKey.STOP, 7));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.QUEUED);
    assertThat(scenario.run("a").steering().pending(SteerKey.STOP)).isPresent();
  }

  @Test
  void aStopIsRefusedForAScriptAndAfterACancel() {
    scenario.tracked("script").running("a", one).then(new CancelRequested("a", null, null));

    for (String run : List.of("script", "a")) {
      scenario.then(new SteerRequested(run, SteerKey.STOP, 7));
      assertThat(scenario.decision()).as(run).isInstanceOf(EventDecision.Rejected.class);
    }
  }

  @Test
  void steeringIsAllowedUntilTheEndAndAppliedOnceByTheOwner() {
    scenario.submitted("a").then(new SteerRequested("a", SteerKey.EPOCHS, 9));
    long first = scenario.registry().offset();
    claimed("a", 1).then(new Started("a", 1, one, 0, RunScenario.START, RunScenario.START));
    scenario.then(new SteerRequested("a", SteerKey.LEARNING_RATE, 0.1));
    long second = scenario.registry().offset();
    assertThat(scenario.run("a").steering().pending()).hasSize(2);

    scenario.then(new SteerApplied("a", 1, one, first, 4));
    assertThat(scenario.decision().counted()).isTrue();
    scenario.then(new SteerApplied("a", 1, one, first, 5));
    assertThat(scenario.decision().counted()).as("a second time").isFalse();
    scenario.then(new SteerApplied("a", 1, new Owner("worker-1", 77), second, 5));
    assertThat(scenario.decision().counted()).as("by another process").isFalse();

    assertThat(scenario.run("a").steering().pending())
        .singleElement()
        .returns(second, steering -> steering.request());
    assertThat(scenario.run("a").steering().latest(SteerKey.EPOCHS))
        .get()
        .returns(4L, steering -> steering.iteration());
  }

  @Test
  void planRepeatsAppliedRequestsUnlessALaterOneReplacesThem() {
    scenario.running("a", one).then(new SteerRequested("a", SteerKey.LEARNING_RATE, 0.1));
    scenario.then(new SteerApplied("a", 1, one, scenario.registry().offset(), 10));
    scenario.then(new SteerRequested("a", SteerKey.EPOCHS, 9));
    scenario.then(new SteerApplied("a", 1, one, scenario.registry().offset(), 20));
    assertThat(scenario.run("a").steering().plan())
        .extracting(s -> s.value())
        .containsExactly(0.1, 9.0);

    scenario.then(new SteerRequested("a", SteerKey.LEARNING_RATE, 0.2));

    assertThat(scenario.run("a").steering().plan())
        .extracting(s -> s.value())
        .containsExactly(9.0, 0.2);
  }

  private RunScenario claimed(String id, int attempt) {
    return scenario
        .then(new AttemptOpened(id, attempt, "worker-1", "dataset", null))
        .then(new Claimed(id, attempt, one));
  }

  private void assertRejected(RunEvent event) {
    Run before = scenario.run(event.runId());
    scenario.then(event);
    assertThat(scenario.decision()).as("%s", event).isInstanceOf(EventDecision.Rejected.class);
    assertThat(scenario.run(event.runId())).isEqualTo(before);
  }
}
