package io.trainyard.desktop.page.search;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.choice.ModelOptions;
import java.util.List;
import java.util.function.Supplier;

/** The search calls of the cluster. They block: use them in background tasks only. */
interface SearchApi {

  /** A search with its trials. */
  SearchView find(String searchId);

  SearchView submit(SearchRequest request);

  List<DatasetView> datasets();

  /** Which models can learn a dataset. */
  ModelOptions modelOptions(String dataset);

  void pause(String searchId);

  void resume(String searchId);

  void cancel(String searchId);

  /** Deletes a search that has ended, with its trials; those with a labelled model stay. */
  void remove(String searchId);

  /** Calls the connected cluster. */
  static SearchApi of(Supplier<TrainyardClient> client) {
    return new SearchApi() {

      @Override
      public SearchView find(String searchId) {
        return client.get().searches().find(searchId);
      }

      @Override
      public SearchView submit(SearchRequest request) {
        return client.get().searches().submit(request);
      }

      @Override
      public List<DatasetView> datasets() {
        return client.get().datasets().list().datasets();
      }

      @Override
      public ModelOptions modelOptions(String dataset) {
        DatasetView view = client.get().datasets().find(dataset);
        return ModelOptions.of(view, client.get().datasets().defaults(view.id()));
      }

      @Override
      public void pause(String searchId) {
        client.get().searches().pause(searchId);
      }

      @Override
      public void resume(String searchId) {
        client.get().searches().resume(searchId);
      }

      @Override
      public void cancel(String searchId) {
        client.get().searches().cancel(searchId);
      }

      @Override
      public void remove(String searchId) {
        client.get().searches().remove(searchId);
      }
    };
  }
}
