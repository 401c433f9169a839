package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Monitoring;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Storage;

/** Routes for the computers, events, load and storage of the cluster. */
public record MonitoringRoutes(Monitoring monitoring, Storage storage, Runs runs) {
  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers
        .onExecutor(Route.COMPUTERS, executors.shortCalls(), request -> monitoring.computers())
        .onExecutor(Route.CLUSTER_EVENTS, executors.shortCalls(), request -> monitoring.events())
        .onExecutor(Route.CLUSTER_LOAD, executors.shortCalls(), this::load)
        .onExecutor(
            Route.RUN_TIMELINE,
            executors.shortCalls(),
            request -> monitoring.timeline(runs.idOf(request.pathParameter("run"))))
        .onExecutor(Route.STORAGE, executors.transfers(), request -> storage.report())
        .onExecutor(Route.STORAGE_FREE, executors.transfers(), request -> storage.free());
  }

  private LoadHistory load(RouteRequest request) {
    return request
        .queryParameter("computer")
        .map(monitoring::loadOfComputer)
        .orElseGet(
            () -> monitoring.loadOfService(request.queryParameter("service").orElse("master-1")));
  }
}
