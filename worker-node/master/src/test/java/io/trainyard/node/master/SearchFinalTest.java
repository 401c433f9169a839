package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.choice.GivenSettings;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.search.SearchPlan;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The end of a search on a table. Each step is planned from the journal alone, as after a restart.
 */
class SearchFinalTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final Owner worker = journal.scenario.worker("worker-1");
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final FakeResources means = new FakeResources();
  private final SearchService searches =
      new SearchService(
          journal,
          datasets,
          means.settings(),
          (run, registry) -> StateExplanation.of(run),
          run -> {},
          (script, _) -> script,
          Clock.systemUTC());

  private String model = "auto";
  private @Nullable Integer minutes;
  private double promised = 1;
  private Instant now = Instant.EPOCH;

  SearchFinalTest() {
    datasets.kind = DatasetManifest.TABULAR_CLASSIFICATION;
    datasets.itemShape = List.of(8);
    datasets.itemsInManifest = 100;
  }

  @ParameterizedTest
  @CsvSource({
    "0.9, 0.7, better, 0",
    "0.81, 0.81, withinNoise, 0",
    "0.81, 0.79, withinNoise, 1",
    "0.79, 0.9, withinNoise, 1",
    "0.7, 0.9, worse, 1"
  })
  void theWinnerIsAdvisedIfItsLeadIsClearOrTheTestItemsConfirmIt(
      double accuracy, double tested, String outcome, int advised) {
    List<String> runs = afterTrials(Map.of()).finalRunIds();
    succeed(runs.get(0), accuracy, 1300, tested);
    assertThat(step().state()).isEqualTo(SearchState.RUNNING);
    succeed(runs.get(1), 0.8, 1300);

    SearchView ended = step();

    assertThat(conclusion().outcome()).isEqualTo(outcome);
    assertThat(conclusion().useRunId()).isEqualTo(runs.get(advised));
    assertThat(conclusion().sentence())
        .contains("% right against 80 % right on the same 1,300 items. Use")
        .endsWith(runs.get(advised) + ".");
    assertThat(ended.submittedTrials()).isEqualTo(2);
    assertThat(ended.bestRunId()).isEqualTo(ended.trials().get(1).runId());
    assertThat(journal.registry().labels()).containsEntry("best-cars", ended.bestRunId());
  }

  @Test
  void figuresOnChangedDataSaySo() {
    promised = 0.62;
    afterTrials(Map.of()).finalRunIds().forEach(run -> succeed(run, 0.8, 1300));

    step();

    assertThat(conclusion().changedData()).isTrue();
    assertThat(conclusion().sentence())
        .contains(
            "80 % right on the same 1,300 items. These figures were measured on the changed data");
  }

  @Test
  void theWinnerDiffersFromTheDefaultOnlyInWhatTheSearchHasFound() {
    List<String> runs = afterTrials(Map.of()).finalRunIds();
    TrainingSpec winner = journal.scenario.run(runs.get(0)).training();
    TrainingSpec usual = journal.scenario.run(runs.get(1)).training();

    assertThat(usual.hyperparameters().folds()).isEqualTo(5);
    assertThat(winner.hyperparameters()).isEqualTo(usual.hyperparameters().withLearningRate(0.02));
    assertThat(List.of(winner.name(), usual.name())).containsExactly("cars winner", "cars default");
  }

  @Test
  void foldsThatTheUserHasNamedStay() {
    afterTrials(Map.of("folds", 3)).finalRunIds().forEach(run -> succeed(run, 0.8, 1300));

    step();

    Run winner = journal.scenario.run(conclusion().winner().runId());
    assertThat(winner.spec().training().hyperparameters().folds()).isEqualTo(3);
  }

  @Test
  void theDefaultRunOfTheUserIsNotTrainedAgain() {
    TaskRequest plain =
        new TaskRequest("mnist", null, null, null, null, null, null, null, null, Map.of());
    TrainingSpec usual =
        means
            .settings()
            .complete(
                null, plain, GivenSettings.of(plain), new DatasetFinder(datasets).require("mnist"));
    journal.scenario.then(Submitted.of("mine", usual, "hash"));
    succeed("mine", 0.8, 1300);

    List<String> runs = afterTrials(Map.of()).finalRunIds();
    succeed(runs.get(0), 0.8, 1300);

    assertThat(step().finalRunIds()).hasSize(1);
    assertThat(conclusion().useRunId()).isEqualTo("mine");
  }

  @Test
  void withoutAWinnerTheBestTrialCompetesOnTheTestItems() {
    SearchView search = afterTrials(Map.of());
    journal.scenario.then(
        new JournalEvent.CancelRequested(search.finalRunIds().get(0), null, null));
    succeed(search.finalRunIds().get(1), 0.6, 1300);

    step();

    assertThat(conclusion().winner().runId()).isEqualTo(search.bestRunId());
    assertThat(conclusion().defaultRun().estimate().items()).isEqualTo(200);
  }

  @Test
  void theTestItemsDoNotConfirmALeadThatWasMeasuredOnThem() {
    List<String> runs = afterTrials(Map.of()).finalRunIds();
    succeed(runs.get(0), 0.81, 200);
    succeed(runs.get(1), 0.8, 200);

    step();

    assertThat(conclusion().useRunId()).isEqualTo(runs.get(1));
  }

  @Test
  void aFinalRunThatTheUserHasPausedIsCancelledOnceTheTimeIsUp() {
    minutes = 5;
    List<String> runs = afterTrials(Map.of()).finalRunIds();
    journal.scenario.then(new JournalEvent.PauseRequested(runs.get(0), null));
    step();
    assertThat(journal.scenario.run(runs.get(0)).state()).isEqualTo(RunState.PAUSED);

    now = Instant.parse("2100-01-01T00:00:00Z");
    step();

    assertThat(journal.scenario.run(runs.get(0)).state()).isEqualTo(RunState.CANCELLED);
    succeed(runs.get(1), 0.8, 1300);
    assertThat(step().state()).isEqualTo(SearchState.FINISHED);
  }

  @Test
  void theFinalPausesResumesAndIsCancelledWithItsSearch() {
    afterTrials(Map.of());

    assertThat(statesAfter(SearchAction.PAUSE)).containsExactly(RunState.PAUSED, RunState.PAUSED);
    assertThat(statesAfter(SearchAction.RESUME)).containsExactly(RunState.QUEUED, RunState.QUEUED);
    assertThat(statesAfter(SearchAction.CANCEL))
        .containsExactly(RunState.CANCELLED, RunState.CANCELLED);
    assertThat(step().endedAt()).isNotNull();
    assertThat(step().conclusion()).isNull();
  }

  @Test
  void nothingIsTrainedIfTheDefaultIsAnotherNetwork() {
    model = "cnn";
    means.stored.addAll(List.of(Encoder.values()));
    datasets.kind = null;
    datasets.itemShape = List.of(28, 28, 1);

    SearchView ended = afterTrials(Map.of());

    assertThat(ended.state()).isEqualTo(SearchState.FINISHED);
    assertThat(ended.finalRunIds()).isEmpty();
  }

  private List<RunState> statesAfter(SearchAction action) {
    searches.control("cars", action);
    return step().finalRunIds().stream().map(journal.scenario::run).map(Run::state).toList();
  }

  private SearchConclusion conclusion() {
    return Objects.requireNonNull(searches.find("cars").conclusion());
  }

  private SearchView afterTrials(Map<String, Object> given) {
    TaskRequest run =
        new TaskRequest(null, null, null, null, null, null, "cars", null, null, given);
    searches.submit(
        new SearchRequest(
            model,
            Map.of("learningRate", "0.01,0.02"),
            null,
            minutes,
            SearchMethod.GRID,
            run,
            null),
        null,
        null);
    succeed(step().trials().get(0).runId(), 0.7, 200);
    succeed(step().trials().get(1).runId(), 0.75, 200);
    return step();
  }

  private SearchView step() {
    SearchPlan.Capacity free = new SearchPlan.Capacity(() -> 1, () -> 1, List.of());
    new SearchPlan(journal.registry(), free)
        .events(now, id -> false)
        .forEach(journal.scenario::then);
    return searches.find("cars");
  }

  private void succeed(String run, double accuracy, int items) {
    succeed(run, accuracy, items, accuracy);
  }

  private void succeed(String run, double accuracy, int items, double tested) {
    int right = (int) Math.round(100 * tested);
    List<List<Integer>> confusion =
        List.of(List.of(right, 100 - right), List.of(100 - right, right));
    RunResult result =
        new RunResult(
            "m" + run,
            1,
            1,
            9,
            90,
            0.1,
            accuracy,
            tested,
            0.2,
            confusion,
            1,
            new PhaseTimes(0, 1, 0, 0, 0),
            null,
            null,
            null,
            null,
            Estimate.ofAccuracy(accuracy, 0.5, items, items)
                .limitedTo(Estimate.ofAccuracy(promised, 0.5, items, items)),
            List.of(),
            null,
            List.of());
    journal
        .scenario
        .opened(run, 1)
        .then(new Claimed(run, 1, worker))
        .then(new Started(run, 1, worker, 0, RunScenario.START, RunScenario.START))
        .then(new Succeeded(run, 1, worker, result));
  }
}
