package io.trainyard.node.worker;

import static io.trainyard.node.worker.WorkerScenario.RUN;
import static io.trainyard.node.worker.WorkerScenario.training;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.simulation.VirtualWorker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How a worker gives up runs, and what it does while a service is away. */
class WorkerHandOverTest {
  private final WorkerScenario scenario = new WorkerScenario();

  @Test
  void handsOverAndEndsTheProcessIfTheTrainingIgnoresACancel() {
    VirtualWorker worker = scenario.training("w1");
    training(worker).hang();

    scenario.brokerJournal.append(new CancelRequested(RUN, null, null));
    scenario.advance(Duration.ofSeconds(9));

    assertThat(scenario.state()).isEqualTo(RunState.CANCELLED);
    assertThat(worker.endedBecause()).isEqualTo(EndReasons.CANCEL);
  }

  @Test
  void handsOverAndEndsTheProcessIfTheTrainingHangs() {
    VirtualWorker worker = scenario.training("w1");
    training(worker).hang();

    scenario.advance(Duration.ofSeconds(59));
    assertThat(worker.endedBecause()).isNull();
    scenario.advance(Duration.ofSeconds(5));

    assertThat(worker.endedBecause()).isEqualTo(EndReasons.STALLED);
    assertThat(scenario.counted(HandedOver.class))
        .extracting(HandedOver::why)
        .containsExactly(EndReasons.STALLED);
    assertThat(scenario.run().failedAttempts()).isEqualTo(1);
  }

  @Test
  void aTrainingThatComputesSlowlyWithoutAStepIsStalledOnlyWhenItStopsComputing() {
    VirtualWorker worker = scenario.training("w1");
    training(worker).hang();

    for (int second = 0; second < 300; second++) {
      training(worker).compute(Duration.ofMillis(60));
      scenario.advance(Duration.ofSeconds(1));
    }
    assertThat(worker.endedBecause()).isNull();
    scenario.advance(Duration.ofSeconds(64));

    assertThat(worker.endedBecause()).isEqualTo(EndReasons.STALLED);
  }

  @Test
  void aTrainingThatWaitsForTheStoreIsNotStalled() {
    VirtualWorker worker = scenario.training("w1");
    scenario.store.disconnect();
    scenario.brokerJournal.append(new PauseRequested(RUN, null));

    scenario.advance(Duration.ofMinutes(5));
    assertThat(worker.endedBecause()).isNull();
    scenario.store.reconnect();
    scenario.advance(Duration.ofSeconds(3));

    assertThat(scenario.state()).isEqualTo(RunState.PAUSED);
  }

  @Test
  void savesAndHandsOverAtShutdown() {
    VirtualWorker worker = scenario.training("w1");
    scenario.await(() -> training(worker).iteration() == 14);

    CompletableFuture<Void> left = worker.core().shutDown();
    scenario.advance(Duration.ofSeconds(3));

    assertThat(left).isCompleted();
    assertThat(scenario.counted(HandedOver.class))
        .extracting(HandedOver::why)
        .containsExactly(EndReasons.SHUTDOWN);
    assertThat(scenario.run().checkpoints().latestIteration()).isGreaterThanOrEqualTo(14);
    assertThat(scenario.run().failedAttempts()).isZero();
  }

  @Test
  void handsOverInTimeAtShutdownIfTheStoreIsUnavailable() {
    VirtualWorker worker = scenario.training("w1");
    scenario.store.disconnect();

    CompletableFuture<Void> left = worker.core().shutDown();
    scenario.advance(Duration.ofSeconds(12));

    assertThat(left).isCompleted();
    assertThat(scenario.state()).isEqualTo(RunState.QUEUED);
  }

  @Test
  void suspendsTheTrainingWhileTheJournalIsUnavailable() {
    VirtualWorker worker = scenario.training("w1");
    scenario.faults.disconnect("w1");
    scenario.advance(Duration.ofSeconds(10));
    assertThat(lastBeat(worker).withoutJournal()).isTrue();
    assertThat(training(worker).isSuspended()).isFalse();
    scenario.advance(Duration.ofSeconds(25));
    assertThat(training(worker).isSuspended()).isTrue();
    long at = training(worker).iteration();
    scenario.advance(Duration.ofMinutes(3));
    assertThat(training(worker).iteration()).isEqualTo(at);

    scenario.faults.reconnect("w1");
    scenario.advance(Duration.ofSeconds(5));

    assertThat(training(worker).iteration()).isGreaterThan(at);
    assertThat(lastBeat(worker).withoutJournal()).isFalse();
    assertThat(worker.endedBecause()).isNull();
    assertThat(worker.core().suspendedSeconds()).isBetween(170L, 190L);
    scenario.await(() -> scenario.state().isTerminal());
    assertThat(scenario.state()).isEqualTo(RunState.SUCCEEDED);
  }

  @Test
  void stopsIfTheRunWasLostWhileTheJournalWasUnavailable() {
    VirtualWorker worker = scenario.training("w1");
    scenario.faults.disconnect("w1");
    scenario.advance(Duration.ofSeconds(40));
    scenario.loseAttempt(EndReasons.NO_HEARTBEATS);
    long at = training(worker).iteration();
    long end = scenario.brokerJournal.end();

    scenario.faults.reconnect("w1");
    scenario.advance(Duration.ofSeconds(5));

    assertThat(training(worker).hasEnded()).isTrue();
    assertThat(training(worker).iteration()).isEqualTo(at);
    assertThat(worker.core().freeSlots()).isEqualTo(1);
    assertThat(scenario.brokerJournal.end()).isEqualTo(end);
  }

  @Test
  void aSuspendedProcessThatLostItsRunStopsWithinFiveSecondsAndAppendsNothing() {
    VirtualWorker worker = scenario.training("w1");
    worker.process().suspend();
    scenario.advance(Duration.ofSeconds(20));
    scenario.loseAttempt(EndReasons.NO_HEARTBEATS);
    scenario.advance(Duration.ofSeconds(40));
    long at = training(worker).iteration();

    worker.process().resume();
    scenario.advance(Duration.ofSeconds(5));

    assertThat(training(worker).hasEnded()).isTrue();
    assertThat(training(worker).iteration()).isEqualTo(at);
    assertThat(scenario.counted(CheckpointSaved.class).stream().map(CheckpointSaved::attempt))
        .allMatch(attempt -> attempt == 1);
    assertThat(worker.endedBecause()).isNull();
  }

  @Test
  void repeatsUnacknowledgedEventsWhichCountOnce() {
    VirtualWorker worker = scenario.training("w1");
    scenario.faults.disconnect("w1");
    scenario.await(() -> training(worker).iteration() == 13);
    scenario.advance(Duration.ofSeconds(5));
    scenario.faults.reconnect("w1");

    scenario.await(() -> scenario.state().isTerminal());

    assertThat(scenario.counted(CheckpointSaved.class))
        .extracting(saved -> saved.checkpoint().iteration())
        .startsWith(10L, 20L)
        .doesNotHaveDuplicates();
    assertThat(scenario.counted(Succeeded.class)).hasSize(1);
  }

  @Test
  void endsTheProcessIfANewerOneOfTheSameWorkerStarts() {
    VirtualWorker worker = scenario.training("w1");

    scenario.brokerJournal.append(new WorkerStarted("w1", "http://w1", 999));
    scenario.advance(Duration.ofMillis(200));

    assertThat(worker.endedBecause()).contains("newer process");
  }

  @Test
  void handsOverAndAcceptsNoMoreRunsAfterARecordOfANewerVersion() {
    VirtualWorker worker = scenario.training("w1");

    worker.journal().meetNewerRecord();
    scenario.advance(Duration.ofSeconds(3));

    assertThat(scenario.state()).isEqualTo(RunState.QUEUED);
    assertThat(worker.core().freeSlots()).isZero();
  }

  private static Heartbeat.OfWorker lastBeat(VirtualWorker worker) {
    return worker.heartbeats().getLast();
  }
}
