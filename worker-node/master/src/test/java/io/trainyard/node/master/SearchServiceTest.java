package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.ScriptSearch;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.lookup.SearchLookup;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.search.SearchScenario;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchServiceTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final SearchService searches =
      new SearchService(
          journal,
          datasets,
          new FakeResources().settings(),
          (run, registry) -> StateExplanation.of(run),
          run -> journal.append(new Removed(run)).join(),
          (script, _) -> script,
          Clock.systemUTC());

  private static SearchRequest request(Map<String, String> space) {
    TaskRequest run =
        new TaskRequest(null, null, null, null, null, null, "digits", null, null, Map.of());
    return new SearchRequest("mlp", space, null, null, null, run, null);
  }

  @Test
  void theSameKeyAndRequestGiveTheSameSearch() {
    SearchRequest request = request(Map.of("dropout", "0,0.5"));
    SearchView first = searches.submit(request, "k", null);

    assertThat(searches.submit(request, "k", null).searchId()).isEqualTo(first.searchId());
    assertThat(searches.submit(request, null, null).searchId()).isNotEqualTo(first.searchId());
    assertThat(refusal(request(Map.of("dropout", "0,0.4")), "k").code())
        .isEqualTo(ErrorCode.IDEMPOTENCY_CONFLICT);
    assertThat(searches.list().searches()).hasSize(2);
  }

  @Test
  void oneNetworkThatDoesNotFitRefusesTheSearch() {
    SearchRequest request = request(Map.of("layers", "dense 8/dense 8, lstm 4"));

    assertThat(refusal(request, null)).hasMessageStartingWith("Layer 2, \"lstm 4\"");
    assertThat(journal.appended).isEmpty();
  }

  @Test
  void searchesWithoutANameAreNumberedAndSoAreTheirTrials() {
    SearchRequest request =
        new SearchRequest("mlp", Map.of("dropout", "0,0.5"), null, null, null, null, null);

    assertThat(searches.submit(request, null, null).name()).isEqualTo("mnist-search-1");
    String second = searches.submit(request, null, null).searchId();

    assertThat(journal.registry().searches().find(second).orElseThrow().nextRun().name())
        .isEqualTo("mnist-search-2 1");
    assertThat(RunNames.isGenerated("mnist-search-2 1", ModelType.MLP)).isTrue();
  }

  @Test
  void checksEachTrialBeforeTheFirstStarts() {
    TrainyardException refused = refusal(request(Map.of("batchSize", "64,2000")), null);

    assertThat(refused.problem().field()).isEqualTo("batchSize");
    assertThat(refused).hasMessageContaining("1000 training items, not 2000");
    assertThat(refused.problem().codedReason())
        .isEqualTo(CodedReason.of(ReasonCode.BATCH_TOO_LARGE, 1000L));
    assertThat(journal.appended).isEmpty();
  }

  @Test
  void checksTheTrialsAlsoBeforeMnistIsStored() {
    datasets.idByName.clear();

    assertThat(refusal(request(Map.of("batchSize", "64,60000")), null))
        .hasMessageContaining("55000 training items");
    assertThat(journal.appended).isEmpty();
  }

  @Test
  void refusesMoreRunsThanANarrowRangeHas() {
    SearchRequest request =
        new SearchRequest("mlp", Map.of("dropout", "0.1..0.101"), 9, null, null, null, null);

    assertThat(refusal(request, null)).hasMessage("The space has only 2 different trials, not 9.");
  }

  @Test
  void refusesADatasetWithoutValidationItems() {
    datasets.validationItems = 0;

    assertThat(refusal(request(Map.of("dropout", "0,0.5")), null).problem().field())
        .isEqualTo("dataset");
  }

  @Test
  void aSearchIsFoundByItsIdItsBeginningAndItsName() {
    String id = searches.submit(request(Map.of("dropout", "0,0.5")), null, null).searchId();

    for (String reference : List.of(id, id.substring(0, 4), "digits")) {
      assertThat(searches.find(reference).searchId()).isEqualTo(id);
    }
    assertThat(
            catchThrowableOfType(TrainyardException.class, () -> searches.find(id.substring(0, 3)))
                .code())
        .isEqualTo(ErrorCode.SEARCH_NOT_FOUND);
  }

  @Test
  void aRequestThatTheStateDoesNotAllowIsAConflict() {
    String id = searches.submit(request(Map.of("dropout", "0,0.5")), null, null).searchId();

    assertThat(searches.control(id, SearchAction.PAUSE).state()).isEqualTo(SearchState.PAUSED);
    TrainyardException refused =
        catchThrowableOfType(
            TrainyardException.class, () -> searches.control(id, SearchAction.PAUSE));
    assertThat(refused.code()).isEqualTo(ErrorCode.ILLEGAL_TRANSITION);
    assertThat(refused).hasMessageContaining("the search is paused already");
    assertThat(searches.control(id, SearchAction.RESUME).state()).isEqualTo(SearchState.RUNNING);
    assertThat(searches.control(id, SearchAction.CANCEL).state()).isEqualTo(SearchState.CANCELLED);
  }

  @Test
  void showsTrialsTheBestOneAndTheCommandThatRepeatsIt() {
    SearchScenario scenario = endedSearch();

    SearchView view = searches.find(SearchScenario.SEARCH);

    assertThat(view.state()).isEqualTo(SearchState.FINISHED);
    assertThat(view.reason()).isEqualTo("all 3 trials have ended");
    assertThat(view.bestRunId()).isEqualTo("t2");
    assertThat(view.bestAccuracy()).isEqualTo(0.9);
    assertThat(view.label()).isEqualTo("best");
    assertThat(view.epochsTrained()).isEqualTo(9 + 9 + 1);
    assertThat(view.command())
        .isEqualTo(
            "trainyard train mlp --dataset mnist --epochs 9 --batch-size 128 --learning-rate "
                + scenario.journal.run("t2").spec().training().hyperparameters().learningRate()
                + " --seed 42 --workers 1");
    assertThat(view.trials()).extracting(TrialView::number).containsExactly(1, 2, 3);
    assertThat(view.trials().get(0).settings()).containsOnlyKeys("learningRate");
    assertThat(view.trials().get(2).reason()).isEqualTo("was stopped");
    assertThat(searches.list().searches().get(0).trials()).isEmpty();
  }

  @Test
  void theKeyOfARemovedSearchIsAConflict() {
    SearchRequest request = request(Map.of("dropout", "0,0.5"));
    String id = searches.submit(request, "k", null).searchId();
    searches.control(id, SearchAction.CANCEL);
    journal.scenario.then(new SearchEnded(id, null, null, null));
    searches.remove(id);

    assertThat(refusal(request, "k").code()).isEqualTo(ErrorCode.IDEMPOTENCY_CONFLICT);
  }

  @Test
  void removesAnEndedSearchWithItsTrialsButKeepsLabelledModels() {
    String running = searches.submit(request(Map.of("dropout", "0,0.5")), null, null).searchId();
    endedSearch();

    searches.remove(SearchScenario.SEARCH);

    assertThat(journal.registry().runs()).containsOnlyKeys("t2");
    assertThat(searches.list().searches())
        .extracting(SearchView::searchId)
        .containsExactly(running);
    assertThat(
            catchThrowableOfType(TrainyardException.class, () -> searches.remove(running)).code())
        .isEqualTo(ErrorCode.ILLEGAL_TRANSITION);
  }

  @Test
  void aListOfRunsCanContainAllOrNoTrialsOrThoseOfOneSearch() {
    endedSearch();
    journal.scenario.submitted("a");

    assertThat(runs(null)).containsExactlyInAnyOrder("a", "t1", "t2", "t3");
    assertThat(runs(RunQuery.NO_TRIALS)).containsExactly("a");
    assertThat(runs(SearchScenario.SEARCH)).containsExactlyInAnyOrder("t1", "t2", "t3");
  }

  private List<String> runs(@Nullable String trials) {
    return journal
        .registry()
        .newestFirst()
        .filter(SearchLookup.filter(journal.registry(), trials))
        .map(Run::id)
        .toList();
  }

  private SearchScenario endedSearch() {
    SearchScenario scenario =
        new SearchScenario(journal.scenario)
            .submitted(SearchScenario.spec(SearchMethod.RANDOM, 3))
            .runningTrial()
            .runningTrial()
            .succeeded(1, 0.8)
            .succeeded(2, 0.9)
            .runningTrial()
            .reported(3, 1, 0.95);
    journal.scenario.then(new CancelRequested("t3", "was stopped", null));
    journal.scenario.then(new HandedOver("t3", 1, scenario.owner, "CANCEL", 10));
    journal.scenario.then(new SearchEnded(SearchScenario.SEARCH, "t2", "best", null));
    return scenario;
  }

  private TrainyardException refusal(SearchRequest request, @Nullable String key) {
    return catchThrowableOfType(
        TrainyardException.class, () -> searches.submit(request, key, null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dropout | 0,0.5 | MLP | dinov2-small",
        "encoder | resnet18,dinov2-small | MLP |",
        "zoom | 0,0.1 | CNN |"
      })
  void theMasterChoosesWhatTheVariedSettingsAllow(
      String key, String range, ModelType model, @Nullable String encoder) {
    datasets.itemShape = List.of(64, 64, 3);

    SearchView search =
        searches.submit(
            new SearchRequest("Auto", Map.of(key, range), null, null, null, null, null),
            null,
            null);

    assertThat(search.model()).isEqualTo(model);
    assertThat(search.encoder()).isEqualTo(encoder);
    assertThat(search.choice()).isNotNull();
  }

  @Test
  void warnsOnceAboutAVariedSettingWithoutEffect() {
    SearchRequest request = request(Map.of("optimizer", "adam,adamw", "dropout", "0,0.5"));

    assertThat(Objects.requireNonNull(searches.submit(request, null, null).choice()).codedReasons())
        .containsExactly(SettingNote.IDLE_ADAMW.reason());
  }

  @Test
  void aSearchFromAnOwnRunGetsItsFolderAndSecrets() {
    ScriptRunSpec own = RunScenario.scriptSpec("alice", 1);
    ScriptSpec script = own.script().withCommand(List.of("python", "a.py", "--token", "abc"));
    journal.scenario.then(
        Submitted.of("own", new ScriptRunSpec(script, null, List.of(), "alice"), "h"));
    List<String> shown = List.of("python", "a.py", "--token", "***", "{lr}");
    var sent = new ScriptRequest(script.withJob(null).withCommand(shown), null, null);
    Function<@Nullable String, SearchRequest> from =
        run ->
            SearchRequest.ofScript(
                new ScriptSearch(sent, run, new SearchGoal("f1", true, null), null),
                Map.of("lr", "1,2"),
                null,
                null,
                null);

    SearchView search = searches.submit(from.apply("own"), null, "alice");

    assertThat(search.name()).isEqualTo("a-search-1");
    assertThat(journal.registry().searches().newestFirst().getFirst().nextRun().asScript())
        .contains(script.withCommand(List.of("python", "a.py", "--token", "abc", "2")));
    assertThat(refusal(from.apply("own"), "of the host").problem().field()).isEqualTo("from");
    assertThat(refusal(from.apply(null), "without a job").problem().field()).isEqualTo("script");
  }
}
