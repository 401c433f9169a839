package io.trainyard.desktop.page.search;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.util.List;
import java.util.function.Supplier;

/** The search calls of the cluster, which block. Tests override them. */
class SearchApi {
  private final Supplier<TrainyardClient> client;

  SearchApi(Supplier<TrainyardClient> client) {
    this.client = client;
  }

  /** A search with its trials. */
  SearchView find(String searchId) {
    return client.get().searches().find(searchId);
  }

  SearchView submit(SearchRequest request) {
    return client.get().searches().submit(request);
  }

  List<DatasetView> datasets() {
    return client.get().datasets().list().datasets();
  }

  /** Which models can learn a dataset. */
  ModelOptions modelOptions(String dataset) {
    DatasetView view = client.get().datasets().find(dataset);
    return ModelOptions.of(view, client.get().datasets().defaults(view.id()));
  }

  void pause(String searchId) {
    client.get().searches().pause(searchId);
  }

  void resume(String searchId) {
    client.get().searches().resume(searchId);
  }

  void cancel(String searchId) {
    client.get().searches().cancel(searchId);
  }

  /** Deletes a search that has ended, with its trials; those with a labelled model stay. */
  void remove(String searchId) {
    client.get().searches().remove(searchId);
  }
}
