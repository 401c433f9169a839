package io.trainyard.node.master.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.InMemoryJournal;
import io.trainyard.node.master.ManualTimer;
import io.trainyard.node.master.MasterCore;
import io.trainyard.node.master.MasterDependencies;
import io.trainyard.node.master.TestHeartbeat;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.search.SearchScenario;
import io.trainyard.node.testing.SampleRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The master with a search, in a journal in memory. */
class SearchSchedulerTest {
  private static final String SEARCH = SearchScenario.SEARCH;

  private final ManualTimer timer = new ManualTimer();
  private final InMemoryJournal journal = new InMemoryJournal();
  private final SearchScenario scenario = new SearchScenario(journal.scenario);
  private final Owner one = scenario.owner;
  private final Owner two = journal.scenario.worker("worker-2");
  private final MasterCore core = master("first");

  @Test
  void startsATrialOnEachFreeWorkerAndNoMore() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 5));
    tick();
    assertThat(journal.appended).as("no worker is known").isEmpty();

    heartbeat(one, two);
    tick();
    tick();

    assertThat(trials()).hasSize(2);
    assertThat(trials()).extracting(Run::state).containsOnly(RunState.STARTING);
    assertThat(trials().get(0).spec().training().workers()).isEqualTo(1);
    assertThat(trials().get(0).priority()).isEqualTo(-100);
  }

  @Test
  void severalMastersAndANewOneSubmitTheSameTrials() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 1));
    MasterCore other = master("second");
    heartbeat(one, two);
    other.onHeartbeat(TestHeartbeat.of(one).build(), Instant.EPOCH);
    journal.reachable = false;
    core.tick();
    other.tick();

    assertThat(journal.appended)
        .filteredOn(Submitted.class::isInstance)
        .hasSize(2)
        .allMatch(event -> event.equals(journal.appended.get(0)));
  }

  @Test
  void startsNoTrialWhileAUsersRunWaits() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 5));
    submitUsersRun("a", null);
    submitUsersRun("b", null);

    heartbeat(one, two);
    core.tick();

    assertThat(trials()).isEmpty();
  }

  @Test
  void pausesOneTrialForAUsersRunAndResumesItAfterwards() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 2)).runningTrial();
    submitUsersRun("a", 1);
    busy(one);
    core.tick();
    core.tick();

    assertThat(journal.appended).containsExactly(new PauseRequested("t1", "makes room for run a"));
    journal.scenario.then(new HandedOver("t1", 1, one, EndReasons.PAUSE, 10));
    heartbeat(one);
    core.tick();
    assertThat(journal.scenario.run("a").state()).isEqualTo(RunState.STARTING);
    assertThat(journal.scenario.run("t1").state()).isEqualTo(RunState.PAUSED);

    heartbeat(one, two);
    core.tick();
    core.tick();

    assertThat(journal.scenario.run("t1").state()).isEqualTo(RunState.STARTING);
    assertThat(trials()).as("it goes on before a new trial starts").hasSize(1);
  }

  @Test
  void leavesWorkersThatHelpAUsersRunAlone() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 5));
    journal.scenario.running("a", one);
    training("a", "worker-1", "worker-2");
    heartbeat(two);
    timer.pass(HelpingWorkers.JOIN_TIME.minusSeconds(1));
    training("a", "worker-1", "worker-2");
    heartbeat(two);
    core.tick();
    timer.pass(Duration.ofSeconds(2));
    training("a", "worker-1", "worker-2");
    heartbeat(two);
    core.tick();
    assertThat(trials()).isEmpty();

    training("a", "worker-1");
    core.tick();

    assertThat(trials()).hasSize(1);
  }

  @Test
  void startsATrialBesideAUsersRunOnTheSameCores() {
    Computer laptop = new Computer("laptop", 8, 1L << 33, null, 8, null, null, null);
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 5));
    journal.scenario.running("a", one);
    core.onHeartbeat(TestHeartbeat.of(one).busy().build().on(laptop), Instant.EPOCH);
    core.onHeartbeat(
        TestHeartbeat.of(two).appliedTo(journal.registry().offset()).build().on(laptop),
        Instant.EPOCH);

    core.tick();

    assertThat(trials()).hasSize(1);
  }

  @Test
  void pausesAndResumesAllTrialsOfASearchExceptThoseThatAUserHasPaused() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 2)).trial().trial();
    journal.scenario.then(new PauseRequested("t1", null));
    control(SearchAction.PAUSE);
    tick();
    assertThat(trials()).extracting(Run::state).containsOnly(RunState.PAUSED);

    control(SearchAction.RESUME);
    heartbeat(one, two);
    tick();

    assertThat(journal.scenario.run("t1").state()).isEqualTo(RunState.PAUSED);
    assertThat(journal.scenario.run("t2").state()).isEqualTo(RunState.STARTING);
  }

  @Test
  void cancelsAllTrialsAndEndsTheSearch() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 3)).trial().trial();
    control(SearchAction.CANCEL);
    tick();
    tick();

    assertThat(trials()).extracting(Run::state).containsOnly(RunState.CANCELLED);
    assertThat(trials()).extracting(Run::reason).containsOnly("was cancelled with its search");
    assertThat(journal.appended)
        .contains(
            new CancelRequested(
                "t1",
                "was cancelled with its search",
                CodedReason.of(ReasonCode.CANCELLED_WITH_SEARCH)));
    assertThat(scenario.search().end()).isNotNull();
  }

  @Test
  void afterItsMinutesASearchFinishesTheCurrentEpochs() {
    SearchSpec usual = SearchScenario.spec(SearchMethod.RANDOM, 5);
    SearchSpec limited =
        new SearchSpec(
            usual.method(), usual.space(), 5, 1, usual.run(), null, usual.priority(), null, null);
    scenario.submitted(limited).runningTrial().reported(1, 1, 0.5).trial();
    Instant start = Objects.requireNonNull(scenario.search().activeTime().since());
    core.onHeartbeat(TestHeartbeat.of(one).busy().build(), start.plusSeconds(59));
    tick();
    assertThat(journal.appended).isEmpty();

    core.onHeartbeat(TestHeartbeat.of(one).busy().build(), start.plusSeconds(60));
    tick();
    tick();

    assertThat(journal.scenario.run("t1").steering().latest(SteerKey.EPOCHS).orElseThrow().value())
        .isEqualTo(2);
    assertThat(journal.scenario.run("t2").state()).isEqualTo(RunState.CANCELLED);
    scenario.succeeded(1, 0.6);
    tick();
    assertThat(scenario.search().end()).isNotNull();
    assertThat(journal.appended).as("each event once").doesNotHaveDuplicates();
  }

  @Test
  void labelsTheBestModelAtTheEnd() {
    SearchSpec usual = SearchScenario.spec(SearchMethod.RANDOM, 2);
    Hyperparameters settings = usual.run().training().hyperparameters();
    TrainingSpec named =
        TrainingSpec.of(ModelType.MLP, "mnist", settings, "My digits", List.of(), 1);
    scenario
        .submitted(
            new SearchSpec(usual.method(), usual.space(), 2, null, named, null, -100, null, null))
        .runningTrial()
        .runningTrial()
        .succeeded(1, 0.9)
        .succeeded(2, 0.8);
    tick();

    assertThat(journal.registry().labelsOf("t1")).containsExactly("best-my-digits");
  }

  private void control(SearchAction action) {
    journal.scenario.then(new SearchControlled(SEARCH, action));
  }

  /** Several times, because a decision can follow from another one. */
  private void tick() {
    for (int i = 0; i < 4; i++) {
      core.tick();
    }
  }

  private List<Run> trials() {
    return journal
        .registry()
        .newestFirst()
        .filter(run -> run.submission().trial() != null)
        .toList();
  }

  private void submitUsersRun(String runId, @Nullable Integer workers) {
    Hyperparameters settings = Hyperparameters.defaultsOf(ModelType.MLP);
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "mnist", settings, null, List.of(), workers);
    journal.scenario.then(Submitted.of(runId, spec, "hash"));
  }

  private void heartbeat(Owner... free) {
    for (Owner owner : free) {
      core.onHeartbeat(
          TestHeartbeat.of(owner).appliedTo(journal.registry().offset()).build(), Instant.EPOCH);
    }
  }

  private void busy(Owner owner) {
    core.onHeartbeat(TestHeartbeat.of(owner).busy().build(), Instant.EPOCH);
  }

  /** A heartbeat of the first worker, which trains the run together with others. */
  private void training(String runId, String... workers) {
    List<WorkerSpeed> speeds =
        List.of(workers).stream().map(worker -> new WorkerSpeed(worker, 100)).toList();
    RunProgress progress =
        SampleRecords.runProgress(
            runId,
            1,
            RunProgress.Phase.TRAINING,
            1,
            3,
            10,
            100,
            null,
            null,
            speeds.size() == 1 ? null : RunWorkers.unlimited(speeds.size(), 0.1, speeds));
    Heartbeat.OfWorker busy = TestHeartbeat.of(one).busy().build();
    core.onHeartbeat(
        new Heartbeat.OfWorker(
            busy.owner(),
            busy.foldedOffset(),
            busy.address(),
            busy.device(),
            busy.slots(),
            busy.freeSlots(),
            busy.partitions(),
            List.of(progress),
            busy.claims(),
            busy.withoutJournal(),
            null,
            busy.at(),
            null,
            null),
        Instant.EPOCH);
  }

  private MasterCore master(String id) {
    return new MasterCore(
        id,
        new MasterDependencies(
            journal,
            timer,
            (partition, task) -> CompletableFuture.completedFuture(null),
            (masterId, number, offset) -> CompletableFuture.completedFuture(null),
            ref -> new DatasetReadiness.Answer.Ready("dataset", List.of()),
            (run, encoder) -> new WeightsReadiness.Answer.Ready(),
            () -> 0,
            () -> false));
  }
}
