package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.data.item.Split;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Assessments;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.MnistSourceChoice;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Routes for stored datasets. Uploads have their own routes. */
public record DatasetRoutes(Datasets datasets, Assessments assessments) {
  private static final int MAX_FULL_SIZE_ITEMS = 24;
  private static final int DEFAULT_ITEMS = 20;

  /** A new filter reads the whole dataset. */
  private static final Duration ITEMS_TIMEOUT = Duration.ofMinutes(2);

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    RequestExecutor calls = executors.shortCalls();
    handlers
        .onExecutor(Route.STORE_MNIST, executors.transfers(), this::storeMnist)
        .onExecutor(Route.DATASET_STORE_MNIST, executors.transfers(), this::storeMnist)
        .onExecutor(Route.WARM_CACHE, executors.transfers(), this::warmNamed)
        .onExecutor(
            Route.DATASET_WARM, executors.transfers(), request -> datasets.warm(ref(request)))
        .onExecutor(Route.DATASETS, calls, this::list)
        .onExecutor(Route.DATASET, calls, request -> datasets.find(ref(request)))
        .onExecutor(
            Route.DATASET_CHUNKS,
            executors.healthChecks(),
            request -> datasets.chunks(ref(request)))
        .onExecutor(Route.DATASET_SAMPLES, calls, this::samples)
        .onExecutor(Route.DATASET_ITEMS, executors.histories(), ITEMS_TIMEOUT, this::items)
        .onExecutor(
            Route.DATASET_VERSIONS,
            calls,
            request ->
                new DatasetList(datasets.versionsWithAllowedChanges(ref(request)), List.of(), null))
        .withoutContent(Route.DATASET_REMOVE, calls, request -> datasets.remove(ref(request)));
  }

  private DatasetList list(RouteRequest request) {
    DatasetList all = datasets.list();
    return new DatasetList(
        request.submitted(all.datasets(), DatasetView::submittedBy),
        all.storing(),
        all.earlierVersions());
  }

  private static String ref(RouteRequest request) {
    return request.pathParameter("dataset");
  }

  private SampleList samples(RouteRequest request) {
    Optional<Split> split = request.enumParameter("split", Split.class);
    List<String> items = request.queryParameters("item");
    if (items.isEmpty() && split.isEmpty()) {
      return datasets.samples(ref(request));
    }
    if (items.isEmpty()
        || items.size() > SampleList.MAX_ASKED
        || !items.stream().allMatch(item -> item.matches("[0-9]{1,18}"))) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "item",
          "Give item 1 to " + SampleList.MAX_ASKED + " times, each a whole number from 0.");
    }
    // Small objects show only at the size of the item, but many such pictures would fill the heap.
    int side =
        items.size() <= MAX_FULL_SIZE_ITEMS
            ? LabelType.of(datasets.find(ref(request))).sampleSize().sideOfFew()
            : SampleList.ASKED_PICTURE_SIDE;
    return datasets.items(
        ref(request),
        split.orElse(Split.TRAINING),
        items.stream().map(Long::valueOf).toList(),
        side);
  }

  private StoreAnswer storeMnist(RouteRequest request) {
    MnistSourceChoice source =
        request.enumParameter("source", MnistSourceChoice.class).orElse(MnistSourceChoice.AUTO);
    return datasets.storeMnist(source);
  }

  private WarmAnswer warmNamed(RouteRequest request) {
    return datasets.warm(request.queryParameter("dataset").orElse(TaskRequest.DEFAULT_DATASET));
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
    return assessments.items(datasets.find(ref(request)).id(), filter, page);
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
