package io.trainyard.desktop.page.search;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster whose searches are set by the test. */
final class FakeSearchApi extends SearchApi {
  FakeSearchApi() {
    super(FakeConnection.NONE);
  }

  final List<SearchView> searches = new ArrayList<>();
  final List<String> commands = new ArrayList<>();
  final List<SearchRequest> submitted = new ArrayList<>();
  final List<DatasetView> datasets = new ArrayList<>();
  @Nullable TrainyardException refusal;

  @Override
  public SearchView find(String searchId) {
    check();
    return searches.stream()
        .filter(search -> search.searchId().equals(searchId))
        .findFirst()
        .orElseThrow(() -> new TrainyardException(ErrorCode.NOT_FOUND, "There is no such search."));
  }

  @Override
  public SearchView submit(SearchRequest request) {
    check();
    submitted.add(request);
    SearchView started = ExampleSearches.search("new", SearchState.RUNNING, 20, List.of());
    searches.add(0, started);
    return started;
  }

  @Override
  public List<DatasetView> datasets() {
    return List.copyOf(datasets);
  }

  @Override
  public ModelOptions modelOptions(String dataset) {
    return ModelOptions.UNKNOWN;
  }

  @Override
  public void pause(String searchId) {
    command("pause", searchId);
  }

  @Override
  public void resume(String searchId) {
    command("resume", searchId);
  }

  @Override
  public void cancel(String searchId) {
    command("cancel", searchId);
  }

  @Override
  public void remove(String searchId) {
    command("remove", searchId);
    searches.removeIf(search -> search.searchId().equals(searchId));
  }

  private void command(String name, String searchId) {
    check();
    commands.add(name + " " + searchId);
  }

  private void check() {
    if (refusal != null) {
      throw refusal;
    }
  }
}
