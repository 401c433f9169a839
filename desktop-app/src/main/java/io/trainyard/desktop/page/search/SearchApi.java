package io.trainyard.desktop.page.search;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.util.List;

/** The search calls of the cluster, which block. Tests override them. */
class SearchApi {
  private final ClusterConnection connection;

  SearchApi(ClusterConnection connection) {
    this.connection = connection;
  }

  SearchView find(String searchId) {
    return connection.client().searches().find(searchId);
  }

  SearchView submit(SearchRequest request) {
    return connection.client().searches().submit(request);
  }

  List<DatasetView> datasets() {
    return connection.client().datasets().list().datasets();
  }

  /** Returns the models that can be trained on a dataset. */
  ModelOptions modelOptions(String dataset) {
    DatasetView view = connection.client().datasets().find(dataset);
    return ModelOptions.of(view, connection.client().datasets().defaults(view.id()));
  }

  void pause(String searchId) {
    connection.client().searches().pause(searchId);
  }

  void resume(String searchId) {
    connection.client().searches().resume(searchId);
  }

  void cancel(String searchId) {
    connection.client().searches().cancel(searchId);
  }

  /** Deletes a search that has ended, with its trials; those with a labelled model stay. */
  void remove(String searchId) {
    connection.client().searches().remove(searchId);
  }
}
