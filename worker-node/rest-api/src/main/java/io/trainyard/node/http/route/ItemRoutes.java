package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Assessments;
import io.trainyard.node.service.Datasets;
import java.io.IOException;
import java.time.Duration;

/** The route that pages through the items of a dataset. */
public record ItemRoutes(Datasets datasets, Assessments assessments) {
  private static final int DEFAULT_ITEMS = 20;

  /** A new filter reads the whole dataset. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers.onExecutor(Route.DATASET_ITEMS, executors.histories(), TIMEOUT, this::items);
  }

  private ItemList items(RouteRequest request) throws IOException {
    boolean brief = request.booleanParameter("brief");
    Assessments.Page page =
        new Assessments.Page(
            request.intParameter("offset", 0, 0, Integer.MAX_VALUE),
            request.intParameter(
                "limit", DEFAULT_ITEMS, 0, brief ? ItemList.MAX_BRIEF_ITEMS : ItemList.MAX_ITEMS),
            brief);
    ItemFilter filter = filter(request);
    return assessments.items(datasets.find(request.pathParameter("dataset")).id(), filter, page);
  }

  private static ItemFilter filter(RouteRequest request) {
    ItemFilter filter =
        new ItemFilter(
            request.queryParameter("label").orElse(null),
            request.queryParameter("text").orElse(null),
            request.queryParameter("model").orElse(null),
            request.queryParameter("answer").orElse(null),
            request.enumParameter("only", ItemFilter.Only.class).orElse(null));
    if (filter.model() == null && (filter.answer() != null || filter.only() != null)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "model", "The parameters answer and only need a model.");
    }
    return filter;
  }
}
