package io.trainyard.node.worker;

import static io.trainyard.node.worker.WorkerScenario.RUN;
import static io.trainyard.node.worker.WorkerScenario.training;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.Trial;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.search.SearchScenario;
import io.trainyard.node.simulation.VirtualTrainingSession;
import io.trainyard.node.simulation.VirtualWorker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How a worker claims, trains, steers and ends runs. */
class WorkerCoreTest {
  private final WorkerScenario scenario = new WorkerScenario();

  @Test
  void claimsARunTrainsItAndSavesCheckpointsUntilItSucceeds() {
    VirtualWorker worker = scenario.training("w1");

    scenario.await(() -> scenario.state().isTerminal());

    assertThat(scenario.state()).isEqualTo(RunState.SUCCEEDED);
    assertThat(scenario.counted(Started.class)).hasSize(1);
    assertThat(scenario.counted(CheckpointSaved.class))
        .extracting(saved -> saved.checkpoint().iteration())
        .containsExactly(10L, 20L, 30L, 40L, 50L, 60L, 70L, 80L, 90L, 100L);
    scenario.advance(Duration.ofSeconds(1));
    assertThat(worker.core().freeSlots()).isEqualTo(1);
  }

  @Test
  void sendsAHeartbeatWithTheAppliedOffsetEveryTwoSeconds() {
    VirtualWorker worker = scenario.training("w1");
    int before = worker.heartbeats().size();

    scenario.advance(Duration.ofSeconds(20));

    assertThat(worker.heartbeats().size() - before).isEqualTo(10);
    Heartbeat.OfWorker last = worker.heartbeats().getLast();
    assertThat(last.foldedOffset()).isGreaterThanOrEqualTo(scenario.brokerJournal.end() - 2);
    assertThat(last.runs()).extracting(run -> run.runId()).containsExactly(RUN);
    assertThat(last.withoutJournal()).isFalse();
  }

  @Test
  void declinesAScriptThatItMayNotRunWhateverTheTaskSays() {
    VirtualWorker worker = scenario.worker("w1");
    scenario.brokerJournal.append(
        JournalEvent.Submitted.of(RUN, RunScenario.scriptSpec("alice", 0), "hash"));

    scenario.open(worker);
    scenario.await(() -> !scenario.counted(Declined.class).isEmpty());

    assertThat(scenario.appended(Claimed.class)).isEmpty();
    assertThat(worker.core().freeSlots()).isEqualTo(1);
  }

  @Test
  void skipsATaskThatIsDeliveredTwice() {
    VirtualWorker worker = scenario.worker("w1");
    scenario.submit();
    Task task = scenario.open(worker);
    CompletableFuture<Void> doubled = worker.core().offer(task);
    scenario.await(() -> scenario.state() == RunState.RUNNING);

    assertThat(doubled).isCompleted();
    assertThat(scenario.appended(Declined.class)).isEmpty();
    assertThat(scenario.appended(Claimed.class)).hasSize(1);
  }

  @Test
  void theFirstClaimInTheJournalWins() {
    VirtualWorker one = scenario.worker("w1");
    VirtualWorker two = scenario.worker("w2");
    scenario.submit();
    Task task = scenario.open(one);
    var _ = two.core().offer(task);

    scenario.await(() -> scenario.state().isTerminal());
    scenario.advance(Duration.ofSeconds(1));

    assertThat(one.learner().sessions().size() + two.learner().sessions().size()).isEqualTo(1);
    assertThat(one.core().freeSlots() + two.core().freeSlots()).isEqualTo(2);
  }

  @Test
  void aPausedRunIsSavedAndResumesFromThatCheckpoint() {
    VirtualWorker worker = scenario.training("w1");
    scenario.await(() -> training(worker).iteration() == 14);

    scenario.brokerJournal.append(new PauseRequested(RUN, null));
    scenario.await(() -> scenario.state() == RunState.PAUSED);
    long pausedAt = scenario.run().checkpoints().latestIteration();
    scenario.advance(Duration.ofSeconds(1));
    assertThat(worker.core().freeSlots()).isEqualTo(1);
    scenario.brokerJournal.append(new ResumeRequested(RUN, null));
    scenario.open(worker);
    scenario.await(() -> scenario.state().isTerminal());

    assertThat(pausedAt).isBetween(14L, 16L);
    assertThat(scenario.counted(Started.class).get(1).resumedFrom()).isEqualTo(pausedAt);
    assertThat(scenario.counted(HandedOver.class))
        .extracting(HandedOver::why, HandedOver::lastIteration)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(EndReasons.PAUSE, pausedAt));
    assertThat(scenario.run().failedAttempts()).isZero();
  }

  @Test
  void resumesFromAnOlderCheckpointIfTheNewestIsDamaged() {
    VirtualWorker worker = scenario.training("w1");
    scenario.await(() -> scenario.run().checkpoints().latestIteration() == 30);
    Checkpoint newest = scenario.run().checkpoints().newest().orElseThrow();
    worker.process().kill();
    scenario.loseAttempt(EndReasons.PROCESS_ENDED);
    scenario.store.damage(newest);

    scenario.training("w2");

    assertThat(scenario.counted(Started.class).get(1).resumedFrom()).isEqualTo(20);
  }

  @Test
  void aTrialReportsEachEpochOnceAlthoughItsNextAttemptRepeatsSome() {
    SearchSpec search = SearchScenario.spec(SearchMethod.RANDOM, 1);
    Trial trial = new Trial("s", 1);
    scenario.brokerJournal.append(new SearchSubmitted("s", search, "hash", null));
    scenario.brokerJournal.append(
        new Submitted(RUN, RunScenario.spec(), "hash", null, null, null, trial, null));
    VirtualWorker worker = scenario.training("w1");
    scenario.await(() -> !scenario.counted(TrialReported.class).isEmpty());
    worker.process().kill();
    scenario.run().checkpoints().kept().forEach(scenario.store::damage);
    scenario.loseAttempt(EndReasons.PROCESS_ENDED);

    scenario.training("w2");
    scenario.await(() -> scenario.state().isTerminal());

    assertThat(scenario.counted(Started.class).get(1).resumedFrom()).isZero();
    assertThat(scenario.counted(TrialReported.class))
        .extracting(TrialReported::epoch)
        .containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void aRunThatIsNoTrialReportsNoEpochs() {
    scenario.training("w1");
    scenario.await(() -> scenario.state().isTerminal());

    assertThat(scenario.appended(TrialReported.class)).isEmpty();
  }

  @Test
  void cancelsARunWithinASecondAndKeepsItsLastIteration() {
    VirtualWorker worker = scenario.training("w1");
    VirtualTrainingSession training = training(worker);
    scenario.await(() -> training.iteration() == 4);

    scenario.brokerJournal.append(new CancelRequested(RUN, null, null));
    scenario.advance(Duration.ofSeconds(1));

    assertThat(scenario.state()).isEqualTo(RunState.CANCELLED);
    assertThat(scenario.run().resumeCheckpoint().orElseThrow().iteration())
        .isEqualTo(training.iteration());
  }

  @Test
  void aCancelDoesNotWaitForAStoreThatIsDown() {
    VirtualWorker worker = scenario.training("w1");
    scenario.store.disconnect();

    scenario.brokerJournal.append(new CancelRequested(RUN, null, null));
    scenario.advance(Duration.ofSeconds(9));

    assertThat(scenario.state()).isEqualTo(RunState.CANCELLED);
    assertThat(worker.endedBecause()).isNull();
  }

  @Test
  void appendsSteerAppliedOnceAndBeforeACheckpointThatContainsIt() {
    VirtualWorker worker = scenario.training("w1");
    scenario.await(() -> training(worker).iteration() == 8);
    long request =
        scenario.brokerJournal.append(new SteerRequested(RUN, SteerKey.LEARNING_RATE, 0.5));
    scenario.await(() -> scenario.run().checkpoints().latestIteration() >= 20);

    SteerApplied applied = scenario.counted(SteerApplied.class).get(0);
    assertThat(applied.request()).isEqualTo(request);
    assertThat(applied.iteration()).isBetween(8L, 9L);
    assertThat(scenario.appended(SteerApplied.class)).hasSize(1);
    List<Object> order =
        scenario.brokerJournal.entries().stream()
            .<Object>map(entry -> entry.event().getClass())
            .toList();
    assertThat(order.indexOf(SteerApplied.class)).isLessThan(order.indexOf(CheckpointSaved.class));
  }

  @Test
  void aResumedRunAppliesLaterSteeringAgainAtTheSameIteration() {
    VirtualWorker worker = scenario.training("w1");
    scenario.await(() -> scenario.run().checkpoints().latestIteration() == 10);
    scenario.brokerJournal.append(new SteerRequested(RUN, SteerKey.LEARNING_RATE, 0.5));
    scenario.await(() -> !scenario.counted(SteerApplied.class).isEmpty());
    long at = scenario.counted(SteerApplied.class).get(0).iteration();
    worker.process().kill();
    scenario.loseAttempt(EndReasons.PROCESS_ENDED);

    VirtualWorker second = scenario.training("w2");
    VirtualTrainingSession session = training(second);
    scenario.await(() -> scenario.run().checkpoints().latestIteration() == 20);

    assertThat(session.assignment().checkpoints().get(0).iteration()).isEqualTo(10);
    assertThat(session.applied()).extracting(s -> s.iteration()).containsExactly(at);
    assertThat(scenario.appended(SteerApplied.class)).hasSize(1);
  }

  @Test
  void aTemporaryFailureEndsTheAttemptAndAPermanentOneTheRun() {
    VirtualWorker worker = scenario.training("w1");
    training(worker).fail(RunError.of(EndReasons.INTERNAL, "broke"), false);
    scenario.advance(Duration.ofSeconds(1));
    assertThat(scenario.counted(AttemptFailed.class)).hasSize(1);
    assertThat(scenario.state()).isEqualTo(RunState.QUEUED);

    scenario.open(worker);
    scenario.advance(Duration.ofSeconds(2));
    training(worker).fail(RunError.of(EndReasons.DIVERGED, "NaN"), true);
    scenario.advance(Duration.ofSeconds(1));

    assertThat(scenario.state()).isEqualTo(RunState.FAILED);
  }
}
