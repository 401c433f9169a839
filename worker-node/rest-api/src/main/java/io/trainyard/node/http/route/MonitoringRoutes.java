package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Monitoring;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Storage;
import java.util.Optional;

/** Routes for the computers, events, load and storage of the cluster. */
public record MonitoringRoutes(Monitoring monitoring, Storage storage, Runs runs) {
  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers
        .onExecutor(Route.COMPUTERS, executors.shortCalls(), request -> monitoring.computers())
        .onExecutor(Route.CLUSTER_EVENTS, executors.shortCalls(), this::events)
        .onExecutor(Route.CLUSTER_LOAD, executors.shortCalls(), this::load)
        .onExecutor(
            Route.RUN_TIMELINE,
            executors.shortCalls(),
            request -> monitoring.timeline(runs.idOf(request.pathParameter("run"))))
        .onExecutor(Route.STORAGE, executors.transfers(), request -> storage.report())
        .onExecutor(Route.STORAGE_FREE, executors.transfers(), request -> storage.free());
  }

  private EventList events(RouteRequest request) {
    return request.queryParameter("hours").isEmpty()
        ? monitoring.events()
        : monitoring.events(request.intParameter("hours", 1, 1, EventList.MAX_HOURS));
  }

  private LoadHistory load(RouteRequest request) {
    int hours = request.intParameter("hours", 1, 1, LoadHistory.MAX_HOURS);
    Optional<String> computer = request.queryParameter("computer");
    String name = computer.or(() -> request.queryParameter("service")).orElse("master-1");
    return monitoring.load(name, computer.isPresent(), hours);
  }
}
