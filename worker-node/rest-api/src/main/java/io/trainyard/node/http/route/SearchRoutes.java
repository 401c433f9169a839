package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.Searches;

public record SearchRoutes(Searches searches) {

  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers
        .onExecutor(
            Route.SEARCHES,
            executor,
            request ->
                new SearchList(
                    request.submitted(searches.list().searches(), SearchView::submittedBy)))
        .onExecutor(Route.SEARCH_SUBMIT, executor, this::submit)
        .onExecutor(Route.SEARCH, executor, request -> searches.find(search(request)))
        .withoutContent(Route.SEARCH_REMOVE, executor, request -> searches.remove(search(request)))
        .onExecutor(Route.SEARCH_PAUSE, executor, request -> control(request, SearchAction.PAUSE))
        .onExecutor(Route.SEARCH_RESUME, executor, request -> control(request, SearchAction.RESUME))
        .onExecutor(
            Route.SEARCH_CANCEL, executor, request -> control(request, SearchAction.CANCEL));
  }

  private RouteResponse submit(RouteRequest request) {
    SearchView search =
        searches.submit(
            request.json(SearchRequest.class),
            request.idempotencyKey(),
            request.admission().submitter());
    return RouteResponse.accepted(search).withLocation(Route.SEARCH.with(search.searchId()));
  }

  private RouteResponse control(RouteRequest request, SearchAction action) {
    return RouteResponse.accepted(searches.control(search(request), action));
  }

  private static String search(RouteRequest request) {
    return request.pathParameter("search");
  }
}
