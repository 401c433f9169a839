package io.trainyard.node.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.node.master.InMemoryJournal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.RankHub;
import io.trainyard.node.service.Scripts;
import io.trainyard.node.simulation.VirtualTime;
import io.trainyard.system.script.ExitReason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RankGroupsTest {
  private static final ScriptEnd SUCCEEDED = new ScriptEnd(RunState.SUCCEEDED, null, 0);
  private static final ScriptEnd STOPPED = new ScriptEnd(RunState.CANCELLED, null, null);
  private static final RankReport READY = new RankReport(null, null);
  private static final RankHub.Outlet NOWHERE =
      new RankHub.Outlet() {
        @Override
        public void write(byte[] bytes) {}

        @Override
        public void close() {}
      };

  private final InMemoryJournal journal = new InMemoryJournal();
  private final RunScenario scenario = journal.scenario;
  private final InMemoryTelemetry telemetry = new InMemoryTelemetry();
  private final VirtualTime time = new VirtualTime();
  private RankGroups groups = newMaster();

  private RankGroups newMaster() {
    ScriptTracker tracker = new ScriptTracker(journal, telemetry, time.clock());
    ScriptResumes resumes = new ScriptResumes(journal, tracker, _ -> true);
    return new RankGroups(resumes, telemetry, _ -> 1, false, time.clock());
  }

  private Run run() {
    return scenario.run("a");
  }

  private void open(int restarts) {
    List<RankPlace> places =
        List.of(new RankPlace("worker-1", "desk"), new RankPlace("laptop-worker-1", "laptop"));
    scenario
        .ranks("a", "host", RankOptions.of(2, 0, restarts, false))
        .then(new JournalEvent.AttemptOpened("a", 1, "worker-1", "", places))
        .claimed("a", scenario.worker("worker-1"));
  }

  private String ticket(int place) {
    return String.valueOf(groups.report(run(), place, READY).ticket());
  }

  private void start(int restarts) {
    open(restarts);
    var _ = ticket(1);
    for (int rank = 0; rank < 2; rank++) {
      var _ =
          groups
              .hubOf(ticket(rank), rank)
              .connect(new RankHub.Hello(rank, "p", 0, Duration.ZERO), NOWHERE);
    }
  }

  private void end(int place, ScriptEnd end) {
    groups.of(run()).ended(place, end);
    groups.check();
  }

  private RunState receipt(int place) {
    return groups.receive(run(), place, List.of()).state();
  }

  private void awaitHeartbeats() {
    assertThat(run().state()).isEqualTo(RunState.RUNNING);
    time.advance(ScriptLimits.HEARTBEAT);
    groups.check();
  }

  private void loseTheLaptop() {
    time.advance(ScriptLimits.RANK_PATIENCE.minusSeconds(1));
    groups.check();
    assertThat(receipt(0)).isEqualTo(RunState.RUNNING);
    time.advance(Duration.ofSeconds(1));
    groups.check();
    assertThat(receipt(0)).isEqualTo(RunState.CANCELLED);
    assertThat(run().state()).as("waits for the files of rank 0").isEqualTo(RunState.RUNNING);
    end(0, STOPPED);
  }

  @Test
  void ticketsComeWhenAllAreReadyAndFitOnlyTheirOwnRanks() {
    open(0);
    assertThat(groups.report(run(), 0, READY).ticket()).isNull();
    String ticket = String.valueOf(groups.report(run(), 1, READY).ticket());

    assertThat(groups.hubOf(ticket, 1)).isSameAs(groups.hubOf(ticket(0), 0));
    assertThatThrownBy(() -> groups.hubOf(ticket, 0)).hasMessageContaining("No script");
    assertThatThrownBy(() -> groups.hubOf(ticket, 2)).hasMessageContaining("No script");
    RankGroups.checkPlace(run(), new Scripts.Sender("a", null, 1, "laptop"));
    assertThatThrownBy(
            () -> RankGroups.checkPlace(run(), new Scripts.Sender("a", null, 0, "laptop")))
        .hasMessage("Another computer has this place.");
  }

  @Test
  void theOwnBackEndNeedsTheConsentOfAllComputers() {
    open(0);
    var _ = groups.report(run(), 0, new RankReport("10.0.0.1:4000", null));

    assertThat(groups.report(run(), 1, READY).direct()).isNull();
  }

  @Test
  void theRunSucceedsWithItsLastWorker() {
    start(0);
    end(0, SUCCEEDED);
    assertThat(run().state()).isEqualTo(RunState.RUNNING);
    end(1, SUCCEEDED);
    assertThat(run().state()).isEqualTo(RunState.SUCCEEDED);
  }

  @Test
  void theFirstErrorStopsTheOthersAtOnceAndCausesNoRestart() {
    start(3);
    ScriptEnd error = new ScriptEnd(RunState.FAILED, "ValueError: bad batch", 1);

    var _ = groups.report(run(), 1, new RankReport(null, error));
    assertThat(receipt(0)).isEqualTo(RunState.CANCELLED);
    end(0, new ScriptEnd(RunState.FAILED, "later", 2));
    end(1, error);

    assertThat(run().reason()).isEqualTo("Rank 1 on laptop: ValueError: bad batch");
    assertThat(Objects.requireNonNull(run().script()).exitCode()).isEqualTo(1);
  }

  @Test
  void aScriptThatHasNeverJoinedFails() {
    open(0);
    var _ = ticket(0) + ticket(1);
    end(1, SUCCEEDED);
    end(0, STOPPED);

    assertThat(run().reason()).contains("has not called torch.distributed.init_process_group");
  }

  @Test
  void aWorkerThatCannotStartItsRanksGivesTheReasonAtOnce() {
    open(0);
    var _ = ticket(0);
    end(1, new ScriptEnd(RunState.FAILED, "It has no GPU.", RankReport.EXIT_CODE_OF_LOSS));
    assertThat(receipt(0)).isEqualTo(RunState.CANCELLED);
    end(0, STOPPED);

    assertThat(run().reason()).isEqualTo("Rank 1 on laptop: It has no GPU.");
  }

  @Test
  void aLostComputerFailsTheRunAfterAMinute() {
    start(0);
    loseTheLaptop();

    assertThat(run().reason())
        .isEqualTo("Rank 1 on laptop: Its worker has not answered for a minute.");
  }

  @Test
  void withARestartItResumesOnTheWorkersThatAreThereWithoutEnding() {
    start(2);
    scenario.then(RunScenario.file("a", "last.pt", "1".repeat(64), 1));
    loseTheLaptop();
    awaitHeartbeats();

    assertThat(run().state()).isEqualTo(RunState.QUEUED);
    assertThat(run().ranks()).contains(new RankOptions(1, 1, 1, false));
    assertThat(Objects.requireNonNull(run().resumed()).lostWorker()).isEqualTo("laptop-worker-1");
    assertThat(run().files()).extracting(ScriptFile::name).containsExactly("last.pt");
    assertThat(journal.appended).noneMatch(ScriptEvent.ScriptEnded.class::isInstance);
  }

  @Test
  void shardsThatMayBeFromDifferentStepsAreNotLoadedUnasked() {
    start(1);
    scenario.then(RunScenario.file("a", "trainyard/rank1/__1_0.distcp", "1".repeat(64), 1 << 20));
    loseTheLaptop();
    awaitHeartbeats();

    assertThat(run().state()).isEqualTo(RunState.FAILED);
    assertThat(run().reason()).endsWith("may be from different steps.");
  }

  @Test
  void anErrorOfGlooYieldsToTheLossThatCausedIt() {
    start(0);
    end(0, new ScriptEnd(RunState.FAILED, "[/gloo/pair.cc] Connection closed by peer", 1));
    time.advance(ScriptLimits.RANK_PATIENCE);
    groups.check();

    assertThat(run().reason()).startsWith("Rank 1 on laptop: Its worker");
  }

  @Test
  void itIsNoSuccessWithoutTheResults() {
    start(0);
    var _ = groups.report(run(), 0, new RankReport(null, SUCCEEDED));
    end(0, new ScriptEnd(RunState.FAILED, "could not collect the results.", null));
    end(1, SUCCEEDED);

    assertThat(run().reason()).isEqualTo("Rank 0 on desk: could not collect the results.");
  }

  @Test
  void aRestartOfTheMasterCountsAsALoss() {
    start(1);
    groups = newMaster();
    end(
        0,
        new ScriptEnd(RunState.FAILED, "The master was restarted.", RankReport.EXIT_CODE_OF_LOSS));
    end(1, STOPPED);
    awaitHeartbeats();

    assertThat(run().state()).isEqualTo(RunState.QUEUED);
  }

  @Test
  void theReasonOfALossHasNoExitCode() {
    start(0);

    end(0, new ScriptEnd(RunState.FAILED, "Exit code 75, after: The master was restarted.", 75));
    end(1, STOPPED);

    assertThat(run().reason()).isEqualTo("Rank 0 on desk: The master was restarted.");
  }

  @Test
  void aPowerCutOfTheMastersComputerCountsAsALoss() {
    start(1);
    groups = newMaster();

    end(0, new ScriptEnd(RunState.FAILED, ExitReason.HOST_KILLED, null));
    end(1, STOPPED);
    awaitHeartbeats();

    assertThat(run().state()).isEqualTo(RunState.QUEUED);
  }

  @Test
  void aProgramThatCannotStartCausesNoRestart() {
    start(1);

    end(0, new ScriptEnd(RunState.FAILED, "Cannot start pyhton.", null));
    end(1, STOPPED);

    assertThat(run().state()).isEqualTo(RunState.FAILED);
  }

  @Test
  void theFilesOfAllWorkersAreExpectedAlsoAfterTheRunHasEnded() {
    start(0);
    scenario.then(new ScriptEvent.ScriptEnded("a", STOPPED, null));

    end(0, STOPPED);
    assertThat(groups.expectsFiles(run())).isTrue();
    end(1, STOPPED);
    assertThat(groups.expectsFiles(run())).isFalse();
  }

  @Test
  void aWorkerWithManyFilesLeavesTheOthersTheirShare() {
    List<RankPlace> places =
        Stream.of("worker-1", "b", "c").map(it -> new RankPlace(it, it)).toList();
    scenario
        .ranks("a", "host", RankOptions.of(3, 0, 0, false))
        .then(new JournalEvent.AttemptOpened("a", 1, "worker-1", "", places))
        .claimed("a", scenario.worker("worker-1"));
    for (int i = 0; i < 32; i++) {
      scenario.then(RunScenario.file("a", RankPlace.fileName(1, i + ".png"), "1".repeat(64), 1));
    }

    assertThatThrownBy(() -> KeptFiles.makingRoom(run(), RankPlace.fileName(1, "more.png")))
        .hasMessageContaining("at most 32 files");
    assertThat(KeptFiles.makingRoom(run(), RankPlace.fileName(1, "0.png"))).isEmpty();
    assertThat(KeptFiles.makingRoom(run(), RankPlace.fileName(2, "shard.pt"))).isEmpty();
  }

  @Test
  void aCancelStopsAllAndCausesNoRestart() {
    start(1);
    scenario.then(new JournalEvent.CancelRequested("a", null, null));
    assertThat(receipt(1)).isEqualTo(RunState.CANCELLED);
    end(0, STOPPED);
    end(1, STOPPED);

    assertThat(run().state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void theLinesOfAFurtherWorkerComeOnceAndAmongTheLastOnes() {
    start(0);
    ScriptBatch late = batch(new ScriptOutput(1, 0, List.of("hello", "[rank1]: Error"), null));

    var _ =
        groups.receive(run(), 0, List.of(batch(new ScriptOutput(900, 0, List.of("own"), null))));
    var _ = groups.receive(run(), 1, List.of(late));
    assertThat(groups.receive(run(), 1, List.of(late)).sequence()).isEqualTo(1);

    assertThat(telemetry.lines)
        .extracting(LogLine::message)
        .containsExactly("own", "[rank1]: hello", "[rank1]: Error");
    assertThat(telemetry.lines).extracting(LogLine::sequence).isSorted();
  }

  private static ScriptBatch batch(ScriptOutput output) {
    return new ScriptBatch(1, List.of(), output, null, null, null, null, List.of());
  }
}
