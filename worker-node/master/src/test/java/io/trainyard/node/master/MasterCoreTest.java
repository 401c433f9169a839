package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.messaging.KafkaLogAppender;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.StateExplanation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class MasterCoreTest extends MasterCoreFixture {
  @Test
  void opensAnAttemptOfTheFirstQueuedRunOnAFreeWorker() {
    scenario.submitted("a").submitted("b").then(new PriorityChanged("b", 5));
    receive(TestHeartbeat.of(one));

    core.tick();

    assertThat(tasks).extracting(Task::runId).containsExactly("b");
    assertThat(tasks.get(0).openedAt()).isEqualTo(scenario.registry().offset());
  }

  @Test
  void runThatWaitsForWeightsLetsOthersPass() {
    StateExplanation reason =
        new StateExplanation("waits for the weights", CodedReason.of(ReasonCode.NO_WORKER));
    weights = new WeightsReadiness.Answer.Pending(reason);
    submitWithEncoder("a").submitted("b");
    receive(TestHeartbeat.of(one));

    core.tick();

    assertThat(tasks).extracting(Task::runId).containsExactly("b");
    assertThat(core.waitReasons().explain(scenario.run("a"), scenario.registry()))
        .isEqualTo(reason);
  }

  @Test
  void taskSaysWhyTheWeightsCannotBeHad() {
    RunError error = RunError.of(RunError.WEIGHTS_UNAVAILABLE, "No network.");
    weights = new WeightsReadiness.Answer.Failed(error);
    submitWithEncoder("a");
    receive(TestHeartbeat.of(one));

    core.tick();

    assertThat(tasks).extracting(Task::failure).containsExactly(error);
  }

  @Test
  void sendsNoTaskIfTheOpeningDoesNotCount() {
    scenario.submitted("a");
    journal.reachable = false;
    receive(TestHeartbeat.of(one));

    core.tick();

    assertThat(journal.appended).hasOnlyElementsOfType(AttemptOpened.class);
    assertThat(tasks).isEmpty();
  }

  @Test
  void workerThatDeclinedGetsARunOnlyAfterItsHeartbeatCoversTheDecline() {
    scenario.submitted("a").opened("a", 1);
    apply(new Declined("a", 1, one, "busy"));
    long declinedAt = scenario.registry().offset();

    receive(TestHeartbeat.of(one).appliedTo(declinedAt - 1));
    core.tick();
    assertThat(tasks).isEmpty();

    receive(TestHeartbeat.of(one).appliedTo(declinedAt));
    core.tick();
    assertThat(tasks).hasSize(1);
  }

  @Test
  void intendedWorkerGetsARunOnlyAfterItsHeartbeatCoversAnotherWorkersDecline() {
    Owner two = scenario.worker("worker-2");
    scenario.submitted("a").opened("a", 1);
    apply(new Declined("a", 1, two, "busy"));
    long declinedAt = scenario.registry().offset();

    receive(TestHeartbeat.of(one).appliedTo(declinedAt - 1));
    core.tick();
    assertThat(tasks).isEmpty();

    receive(TestHeartbeat.of(one).appliedTo(declinedAt));
    core.tick();
    assertThat(tasks).hasSize(1);
  }

  @Test
  void attemptThatNobodyClaimsExpires() {
    scenario.submitted("a").opened("a", 1);

    advance(15);
    assertThat(journal.appended).isEmpty();

    advance(2);
    assertThat(journal.appended).contains(new ClaimExpired("a", 1));
  }

  @Test
  void runOfASilentWorkerIsLostAfterSevenProbes() {
    scenario.running("a", one);
    receive(TestHeartbeat.of(one).busy());

    advance(12);
    assertThat(journal.appended).isEmpty();

    advance(1);
    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.NO_HEARTBEATS));
  }

  @Test
  void aScriptOutlastsOutagesThatAreShorterThanThePatience() {
    int patience = (int) ScriptLimits.WORKER_PATIENCE.toSeconds();
    scenario.script("a", "alice", 0).opened("a", 1).claimed("a", one);

    advance(patience);
    advance(2, one);
    advance(patience);
    assertThat(journal.appended).isEmpty();

    advance(20);
    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.NO_HEARTBEATS));
  }

  @Test
  void stalledMasterSendsOneProbeAndTakesNoRunAway() {
    scenario.running("a", one);
    advance(10);
    timer.pass(Duration.ofSeconds(60));

    core.tick();
    assertThat(probesInFlight).hasSize(1);
    advance(3);
    receive(TestHeartbeat.of(one).busy());
    advance(10);

    assertThat(journal.appended).isEmpty();
    assertThat(core.probeGaps()).isEqualTo(1);
  }

  @Test
  void runIsLostAtOnceWhenASupervisorReportsTheExit() {
    scenario.running("a", one);
    long pid = Objects.requireNonNull(scenario.registry().workers().get("worker-1")).pid();

    core.onWorkerExit("worker-1", pid + 1);
    core.tick();
    assertThat(journal.appended).isEmpty();

    core.onWorkerExit("worker-1", pid);
    core.tick();
    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.PROCESS_ENDED));
  }

  @Test
  void runIsLostWhenANewerProcessOfTheWorkerStarts() {
    scenario.running("a", one);
    receive(TestHeartbeat.of(one).busy());

    receive(TestHeartbeat.of(new Owner("worker-1", one.incarnation() - 1)));
    core.tick();
    assertThat(journal.appended).isEmpty();

    receive(TestHeartbeat.of(new Owner("worker-1", 99)));
    core.tick();
    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.WORKER_RESTARTED));
  }

  @Test
  void restartOfTheWholeClusterDoesNotCountTowardsTheRetryLimit() {
    scenario.running("a", one);
    core = master("second");
    scenario.worker("worker-1");

    core.tick();

    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.CLUSTER_RESTARTED));
    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void restartOfTheWholeClusterDoesNotCountIfNoWorkerIsBackYet() {
    scenario.running("a", one);
    core = master("second");

    advance(20);

    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.CLUSTER_RESTARTED));
    assertThat(scenario.run("a").failedAttempts()).isZero();
  }

  @Test
  void workerRestartAfterTheMastersStartCountsTowardsTheRetryLimit() {
    scenario.running("a", one);
    core = master("second");
    receive(TestHeartbeat.of(one).busy());
    scenario.worker("worker-1");

    core.tick();

    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.WORKER_RESTARTED));
    assertThat(scenario.run("a").failedAttempts()).isEqualTo(1);
  }

  @Test
  void aWorkerThatDiedIsLostAtOnceAndTheLogOfItsRunSaysSo() throws Exception {
    scenario
        .running("a", one)
        .then(
            new JournalEvent.CheckpointSaved(
                "a", 1, one, new Checkpoint("c", 7, 1, 40, null, null, null)));
    receive(TestHeartbeat.of(one).busy());
    List<LogLine> log = new ArrayList<>();

    try (var _ =
        new KafkaLogAppender("master", log::add)
            .install((LoggerContext) LoggerFactory.getILoggerFactory())) {
      core.onWorkerExit(
          "worker-1", Objects.requireNonNull(scenario.registry().workers().get("worker-1")).pid());
      core.tick();
    }

    assertThat(core.workers().countUp()).isZero();
    assertThat(log)
        .filteredOn(line -> "a".equals(line.runId()))
        .extracting(LogLine::message)
        .containsExactly("worker-1 died during attempt 1; the run continues from iteration 40");
  }

  @Test
  void aCancelWaitsAMinuteForItsCheckpoint() {
    scenario.running("a", one);
    core = master("second");
    advance(2);
    scenario.then(new CancelRequested("a", null, null));
    RunProgress saving =
        RunProgress.ofOneWorker("a", 1, RunProgress.Phase.SAVING, 1, 2, 5, 9, null, null);

    for (int second = 0; second < 64; second++) {
      core.onHeartbeat(TestHeartbeat.of(one).busy().training(saving), Instant.EPOCH);
      advance(1);
      assertThat(scenario.run("a").hasEnded() && second < 59).isFalse();
    }

    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.CANCEL_TIMEOUT));
  }

  @Test
  void cancelAndPauseTimeOut() {
    Owner two = scenario.worker("worker-2");
    scenario.running("a", one).running("b", two);
    core = master("second");
    advance(2);
    scenario.then(new CancelRequested("a", null, null)).then(new PauseRequested("b", null));

    advance(15, one, two);
    assertThat(journal.appended).isEmpty();
    advance(4, one, two);
    assertThat(journal.appended)
        .containsExactly(new AttemptLost("a", 1, one, EndReasons.CANCEL_TIMEOUT));
    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);

    advance(45, one, two);
    assertThat(journal.appended).contains(new AttemptLost("b", 1, two, EndReasons.PAUSE_TIMEOUT));
    assertThat(scenario.run("b").state()).isEqualTo(RunState.PAUSED);
  }

  @Test
  void lostRunWaitsAndTellsForHowLong() {
    scenario
        .submitted("a")
        .opened("a", 1)
        .then(new Claimed("a", 1, one))
        .then(new AttemptFailed("a", 1, one, RunError.of("IO", "the disk broke"), 0));
    receive(TestHeartbeat.of(one));

    core.tick();
    assertThat(tasks).isEmpty();
    assertThat(core.waitReasons().explain(scenario.run("a"), scenario.registry()).sentence())
        .startsWith("retries in 1 s");

    timer.pass(Duration.ofSeconds(1));
    core.tick();
    assertThat(tasks).hasSize(1);
  }

  @Test
  void appendsNothingIfTheJournalNeedsANewerVersion() {
    scenario.submitted("a");
    journal.upgradeNeeded = true;
    receive(TestHeartbeat.of(one));

    advance(30);

    assertThat(journal.appended).isEmpty();
  }
}
