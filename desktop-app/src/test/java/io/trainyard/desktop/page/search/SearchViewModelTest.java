package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SearchViewModelTest {
  private final FakeSearchApi api = new FakeSearchApi();
  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final List<String> failures = new ArrayList<>();
  private final SearchViewModel model =
      new SearchViewModel(api, tasks.tasks(), (title, failure) -> failures.add(title));

  @Test
  void followsTheOpenedSearch() {
    api.searches.add(search("a", SearchState.RUNNING, 3));
    model.open(api.searches.get(0));

    api.searches.set(0, search("a", SearchState.RUNNING, 5));
    refresh();

    assertThat(opened().trials()).hasSize(5);
  }

  @Test
  void ignoresTheAnswerForASearchThatIsNoLongerOpen() {
    api.searches.add(search("a", SearchState.RUNNING, 3));
    api.searches.add(search("b", SearchState.PAUSED, 0));
    model.open(api.searches.get(0));
    model.open(api.searches.get(1));

    tasks.doAll();

    assertThat(opened().name()).isEqualTo("b");
  }

  @Test
  void showsTheEffectOfACommandAtOnce() {
    api.searches.add(search("a", SearchState.RUNNING, 3));
    model.open(api.searches.get(0));
    tasks.doAll();

    model.pause("Pause");
    assertThat(model.busy().get()).isTrue();
    api.searches.set(0, search("a", SearchState.PAUSED, 3));
    tasks.doAll();

    assertThat(api.commands).containsExactly("pause id-a");
    assertThat(model.busy().get()).isFalse();
    assertThat(opened().state()).isEqualTo(SearchState.PAUSED);
  }

  @Test
  void reportsFailedCommandsAndFailedRefreshes() {
    api.searches.add(search("a", SearchState.RUNNING, 3));
    model.open(api.searches.get(0));
    api.refusal = new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");

    model.cancel("Cancel search");
    tasks.doAll();
    assertThat(failures).containsExactly("Cancel search");
    assertThat(model.refreshError().get()).isEqualTo("No master answers.");

    api.refusal = null;
    refresh();
    assertThat(model.refreshError().get()).isNull();
  }

  private void refresh() {
    model.refresh();
    tasks.doAll();
  }

  @Test
  void aSearchWhoseTrialsHaveAllEndedWaitsForNoWorker() {
    SearchView ending =
        ExampleSearches.search(
            "s", SearchState.RUNNING, 4, ExampleSearches.trials(6).subList(0, 4));

    assertThat(ReasonTexts.of(new Translations(Language.ENGLISH), ending))
        .isEqualTo("All trials have ended.");
  }

  private SearchView opened() {
    return Objects.requireNonNull(model.opened().get());
  }

  private static SearchView search(String name, SearchState state, int trials) {
    return ExampleSearches.search(name, state, 20, ExampleSearches.trials(trials));
  }

  @Test
  void aDeletedSearchDoesNotCloseTheOneThatWasOpenedMeanwhile() {
    api.searches.add(search("a", SearchState.FINISHED, 3));
    api.searches.add(search("b", SearchState.PAUSED, 0));
    model.open(api.searches.get(0));
    tasks.doAll();
    model.remove("Delete", model::closeSearch);
    model.open(api.searches.get(1));

    tasks.doAll();

    assertThat(opened().name()).isEqualTo("b");
  }
}
