package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.node.service.Searches;
import org.jspecify.annotations.Nullable;

record FakeSearches(FakeBackend backend) implements Searches {

  @Override
  public SearchView submit(
      SearchRequest request, @Nullable String key, @Nullable String submittedBy) {
    request.toSpec(null);
    return backend.answer(
        "search " + Json.text(request) + " " + key, Route.SEARCH_SUBMIT, SearchView.class);
  }

  @Override
  public SearchList list() {
    return backend.answer("searches", Route.SEARCHES, SearchList.class);
  }

  @Override
  public SearchView find(String search) {
    return backend.answer("search " + search, Route.SEARCH, SearchView.class);
  }

  @Override
  public SearchView control(String search, SearchAction action) {
    return backend.answer(action + " " + search, Route.SEARCH_PAUSE, SearchView.class);
  }

  @Override
  public void remove(String search) {
    backend.record("remove search " + search);
  }
}
