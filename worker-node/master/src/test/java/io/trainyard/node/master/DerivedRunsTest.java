package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.Lineage.Kind;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.search.SearchScenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Derived runs and idempotency keys. */
class DerivedRunsTest {
  private static final Checkpoint SAVED = new Checkpoint("c", 7, 2, 16, 0.9, null, null);

  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final ManualTimer timer = new ManualTimer();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, new FakeResources().settings(), timer);
  private final DerivedRuns derivedRuns = new DerivedRuns(datasets, new FakeResources().settings());
  private final RunScenario scenario = journal.scenario;

  @Test
  void timeForTheDatasetLookupIsPartOfTheTimeLimit() {
    journal.unacknowledged = true;
    datasets.onFind = () -> timer.pass(Duration.ofSeconds(9));

    assertThatThrownBy(() -> submissions.submit(ModelType.MLP, TaskRequest.DEFAULTS, "k"))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.OUTCOME_UNKNOWN));
    assertThat(journal.appended).as("the run may still be accepted").hasSize(1);
  }

  @Test
  void retryHasTheSettingsOfItsParent() {
    failed("a");

    Run run = submissions.retry("a", null, "k");

    assertThat(run.spec()).isEqualTo(scenario.run("a").spec().withName("mnist-mlp-1"));
    assertThat(run.submission().parent()).isEqualTo(new Lineage("a", Kind.RETRY));
    assertThat(run.submission().startFrom()).isNull();
  }

  @Test
  void itsPersonCanRunAScriptWithOtherArgumentsBeforeItHasEnded() {
    Run parent = scenario.script("s", "alice", 1).run("s");
    List<String> command = List.of("python", "train.py", "--lr", "1");

    NewRun again = DerivedRuns.requeue(parent, "alice", command);

    assertThat(again.spec().asScript())
        .isEqualTo(parent.spec().asScript().map(it -> it.withCommand(command)));
    assertThat(again.spec().name()).isNull();
    assertThatThrownBy(() -> DerivedRuns.requeue(parent, "bob", command))
        .hasMessageContaining("only alice");
  }

  @Test
  void runsDerivedFromATrialHaveTheUsualPriorityAndUseAllWorkers() {
    new SearchScenario(scenario)
        .submitted(SearchScenario.spec(SearchMethod.RANDOM, 1))
        .runningTrial()
        .succeeded(1, 0.9);

    for (Run run :
        List.of(
            submissions.retry("t1", null, "k"),
            submissions.continueRun("t1", new ContinueRequest(1, null), null),
            submissions.cloneRun("t1", CloneRequest.SAME, null))) {
      assertThat(run.priority()).isZero();
      assertThat(run.spec().training().workers()).isNull();
      assertThat(run.submission().trial()).isNull();
    }
  }

  @Test
  void whatFollowsFromAWeakerModelKeepsTheReason() {
    CodedReason offline =
        CodedReason.of(ReasonCode.CHOSE_WITHOUT_WEIGHTS, "MLP", "No way.", "minilm");
    TrainingSpec weaker =
        RunScenario.spec().withChoice(new ModelChoice("Offline.", List.of(offline)));
    SearchSpec search = SearchScenario.spec(SearchMethod.RANDOM, 1);
    new SearchScenario(scenario)
        .submitted(
            new SearchSpec(
                search.method(),
                search.space(),
                search.runs(),
                search.minutes(),
                search.run().training().withChoice(weaker.choice()),
                search.datasetId(),
                search.priority(),
                null,
                null))
        .runningTrial()
        .succeeded(1, 0.9);

    for (Run run :
        List.of(
            scenario.run("t1"),
            submissions.retry("t1", null, "k"),
            submissions.continueRun("t1", new ContinueRequest(1, null), null),
            submissions.cloneRun("t1", CloneRequest.SAME, null))) {
      assertThat(run.spec().training().choice()).isEqualTo(weaker.choice());
    }
    assertThat(TaskRequest.DEFAULTS.toSpec(ModelType.LSTM).derivedFrom(weaker).choice()).isNull();
  }

  @Test
  void continuationOfASuccessfulRunStartsFromItsModel() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner).then(new Succeeded("a", 1, owner, RunScenario.result()));

    Run run = submissions.continueRun("a", new ContinueRequest(4, null), null);

    assertThat(run.submission().startFrom())
        .isEqualTo(new Checkpoint("m", 1, 1, 10, 0.9, null, null));
    assertThat(run.spec().training().hyperparameters())
        .isEqualTo(RunScenario.spec().training().hyperparameters().withEpochs(1 + 4));
    assertThat(run.resumeCheckpoint())
        .hasValueSatisfying(c -> assertThat(c.blobId()).isEqualTo("m"));
  }

  @Test
  void continuationStartsFromTheLastOrTheBestNetwork() {
    Owner owner = scenario.worker("worker-1");
    Checkpoint last = new Checkpoint("c", 7, 2, 20, 0.8, null, null);
    scenario.running("a", owner).then(new CheckpointSaved("a", 1, owner, last));
    scenario.then(new Succeeded("a", 1, owner, RunScenario.resultOfFirstEpoch()));

    Run fromLast = submissions.continueRun("a", new ContinueRequest(4, null), null);
    Run fromBest = submissions.continueRun("a", new ContinueRequest(4, "best"), null);

    assertThat(fromLast.submission().startFrom()).isEqualTo(last);
    assertThat(fromBest.submission().startFrom())
        .isEqualTo(new Checkpoint("m", 1, 2, 20, 0.9, null, null));
    assertThat(fromLast.spec().training().hyperparameters())
        .isEqualTo(fromBest.spec().training().hyperparameters());
    assertThat(fromLast.spec().training().hyperparameters().epochs()).isEqualTo(2 + 4);
    assertThat(journal.registry().continuedEpoch(fromLast)).contains(1);
    assertThat(journal.registry().continuedEpoch(fromBest)).contains(1);
    assertThat(journal.registry().continuedEpoch(scenario.run("a"))).isEmpty();
    scenario.then(new CancelRequested(fromLast.id(), null, null));
    assertThat(derivedRuns.retry(scenario.run(fromLast.id()), journal.registry()).startFrom())
        .isEqualTo(last);
  }

  @Test
  void networkThatWasNotKeptCannotBeContinued() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("best", owner);
    scenario.then(new Succeeded("best", 1, owner, RunScenario.resultOfFirstEpoch()));
    scenario.running("last", owner).then(new Succeeded("last", 1, owner, RunScenario.result()));
    failed("young");

    assertRefused(
        () -> derivedRuns.continueRun(scenario.run("best"), new ContinueRequest(1, null)),
        "only its best network is stored");
    assertRefused(
        () -> derivedRuns.continueRun(scenario.run("last"), new ContinueRequest(1, "best")),
        "only its last network");
    assertRefused(
        () -> derivedRuns.continueRun(scenario.run("young"), new ContinueRequest(1, "best")),
        "only its last network");
  }

  @Test
  void continuationOfAFailedRunStartsFromItsLastCheckpointWithSteeredSettings() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner);
    steer("a", owner, SteerKey.EPOCHS, 6);
    steer("a", owner, SteerKey.LEARNING_RATE, 0.5);
    scenario.then(new SteerRequested("a", SteerKey.EPOCHS, 50));
    scenario.then(new CheckpointSaved("a", 1, owner, SAVED));
    scenario.then(new Failed("a", 1, owner, RunError.of("OUT_OF_MEMORY", "why"), 20));

    Run run = submissions.continueRun("a", new ContinueRequest(2, null), null);

    assertThat(run.submission().startFrom()).isEqualTo(SAVED);
    assertThat(run.spec().training().hyperparameters().epochs()).isEqualTo(SAVED.epoch() + 2);
    assertThat(run.spec().training().hyperparameters().learningRate()).isEqualTo(0.5);
  }

  @Test
  void continuationOfADivergedRunHasALowerRate() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner);
    steer("a", owner, SteerKey.LEARNING_RATE, 5);
    scenario.then(new CheckpointSaved("a", 1, owner, SAVED));
    scenario.then(new Failed("a", 1, owner, RunError.of("DIVERGED", "why"), 20));

    Run run = submissions.continueRun("a", new ContinueRequest(2, null), null);

    assertThat(run.submission().startFrom()).isEqualTo(SAVED);
    assertThat(run.spec().training().hyperparameters().learningRate())
        .isEqualTo(scenario.run("a").spec().training().hyperparameters().learningRate());
  }

  @Test
  void activeRunsAndRunsWithoutACheckpointCannotBeContinued() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("lives", owner);
    failed("young");
    scenario.submitted("gone").opened("gone", 1);
    scenario.then(new Claimed("gone", 1, owner));
    scenario.then(new Started("gone", 1, owner, 0, RunScenario.START, RunScenario.START));
    scenario.then(new Succeeded("gone", 1, owner, RunScenario.result()));
    scenario.then(new ModelRemoved("gone", "m"));

    assertRefused(
        () -> derivedRuns.continueRun(scenario.run("lives"), new ContinueRequest(1, null)),
        "RUNNING: it has not ended");
    assertRefused(
        () -> derivedRuns.retry(scenario.run("lives"), journal.registry()), "it has not ended");
    assertRefused(
        () -> derivedRuns.continueRun(scenario.run("young"), new ContinueRequest(1, null)),
        "before its first checkpoint");
    assertRefused(
        () -> derivedRuns.continueRun(scenario.run("gone"), new ContinueRequest(1, null)),
        "its model has been removed");
  }

  @Test
  void retryOfAContinuationStartsFromTheSameCheckpoint() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner).then(new Succeeded("a", 1, owner, RunScenario.result()));
    Run child = submissions.continueRun("a", new ContinueRequest(1, null), "k");
    scenario.then(new CancelRequested(child.id(), null, null));

    NewRun again = derivedRuns.retry(scenario.run(child.id()), journal.registry());

    assertThat(again.startFrom()).isEqualTo(child.submission().startFrom());
  }

  @Test
  void cloneOfAnActiveRunStartsFromTheBeginningWithItsChanges() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner);
    CloneRequest changes =
        new CloneRequest("lstm", null, 9, null, null, null, null, "x", List.of("t"), 5, Map.of());

    Run run = submissions.cloneRun("a", changes, null);

    assertThat(run.spec().training().model()).isEqualTo(ModelType.LSTM);
    assertThat(run.spec().training().hyperparameters().epochs()).isEqualTo(9);
    assertThat(run.spec().training().hyperparameters().batchSize()).isEqualTo(128);
    assertThat(run.annotations().tags()).containsExactly("t");
    assertThat(run.priority()).isEqualTo(5);
    assertThat(run.submission().startFrom()).isNull();
  }

  @Test
  void derivedRunUsesTheSameDatasetEvenIfItsNameMeansAnotherOne() {
    failed("a");
    datasets.idByName.put("mnist", "another");
    datasets.idByName.put("old", "dataset");

    NewRun newRun = derivedRuns.retry(scenario.run("a"), journal.registry());

    assertThat(newRun.spec().training().dataset()).isEqualTo("dataset");
  }

  @Test
  void keyReturnsTheSameRunEvenIfItsParentHasChanged() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner).then(new Succeeded("a", 1, owner, RunScenario.result()));
    Run first = submissions.continueRun("a", new ContinueRequest(1, null), "k");
    scenario.then(new ModelRemoved("a", "m"));

    Run second = submissions.continueRun("a", new ContinueRequest(1, null), "k");

    assertThat(second.id()).isEqualTo(first.id());
    assertThatThrownBy(() -> submissions.retry("a", null, "k"))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.IDEMPOTENCY_CONFLICT));
  }

  @Test
  void modelCannotBeRemovedWhileARunContinuesFromIt() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner).then(new Succeeded("a", 1, owner, RunScenario.result()));
    Run child = submissions.continueRun("a", new ContinueRequest(1, null), "k");
    List<String> deleted = new ArrayList<>();
    ModelService models =
        new ModelService(
            journal,
            (id, out) -> false,
            deleted::add,
            new StoredModelOnnxWriter(
                (id, out) -> false,
                model -> PicturePreparation.of(Fit.PAD),
                file -> Path.of(file.name()),
                id -> Optional.empty()),
            (run, threshold) -> null);

    assertThatThrownBy(() -> models.remove("m"))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.IN_USE))
        .hasMessageContaining(child.id());
    assertThat(deleted).isEmpty();

    scenario.then(new CancelRequested(child.id(), null, null));
    models.remove("m");
    assertThat(deleted).containsExactly("m");
  }

  @Test
  void sameKeyWithAnotherPriorityIsRefused() {
    TaskRequest usual = TaskRequest.DEFAULTS;
    TaskRequest urgent =
        new TaskRequest(null, null, null, null, null, null, null, null, 7, Map.of());

    String id = submissions.submit(ModelType.MLP, urgent, "k").runId();

    assertThat(scenario.run(id).priority()).isEqualTo(7);
    assertThat(submissions.submit(ModelType.MLP, urgent, "k").runId()).isEqualTo(id);
    assertThatThrownBy(() -> submissions.submit(ModelType.MLP, usual, "k"))
        .hasMessageContaining("with other settings");
  }

  private void failed(String runId) {
    Owner owner = scenario.worker("worker-" + runId);
    scenario.running(runId, owner);
    scenario.then(new Failed(runId, 1, owner, RunError.of("DIVERGED", "why"), 3));
  }

  private void steer(String runId, Owner owner, SteerKey key, double value) {
    scenario.then(new SteerRequested(runId, key, value));
    scenario.then(new SteerApplied(runId, 1, owner, scenario.registry().offset(), 10));
  }

  private static void assertRefused(ThrowingCallable call, String why) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.ILLEGAL_TRANSITION))
        .hasMessageContaining(why);
  }
}
