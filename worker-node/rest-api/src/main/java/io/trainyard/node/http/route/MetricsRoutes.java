package io.trainyard.node.http.route;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.contract.api.Route;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.vertx.ext.web.RoutingContext;

/** Serves the node's metrics to Prometheus. */
public record MetricsRoutes(PrometheusMeterRegistry registry, RequestExecutor executor) {
  private static final String TEXT_FORMAT = "text/plain; version=0.0.4; charset=utf-8";

  public void addTo(RouteHandlers handlers) {
    handlers.onEventLoop(Route.METRICS, this::scrape);
  }

  /** Runs on an executor, because reading some gauges takes time. */
  private void scrape(RoutingContext routing) {
    executor
        .execute(routing.vertx().getOrCreateContext(), () -> registry.scrape(TEXT_FORMAT))
        .onSuccess(text -> routing.response().putHeader("Content-Type", TEXT_FORMAT).end(text))
        .onFailure(routing::fail);
  }
}
