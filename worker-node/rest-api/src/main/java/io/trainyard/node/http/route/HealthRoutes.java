package io.trainyard.node.http.route;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.node.service.KafkaDiagnostics;
import io.vertx.ext.web.RoutingContext;

/** Routes for the node's health and Prometheus metrics; 503 with the usual body means DOWN. */
public record HealthRoutes(
    HealthProbe health,
    KafkaDiagnostics kafka,
    PrometheusMeterRegistry registry,
    RequestExecutor executor) {
  private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  public void addTo(RouteHandlers handlers) {
    handlers
        .onEventLoop(Route.METRICS, this::scrape)
        .onExecutor(Route.HEALTH, executor, this::health)
        .onExecutor(Route.KAFKA_STATUS, executor, this::kafkaStatus)
        .onExecutor(Route.TEST_PRODUCER, executor, request -> kafka.sendTestRecord())
        .onExecutor(Route.SEND_TEST_RECORD, executor, request -> kafka.sendTestRecord());
  }

  private RouteResponse health(RouteRequest request) {
    Health result = health.check();
    return RouteResponse.of(statusOf(result.status()), result);
  }

  private RouteResponse kafkaStatus(RouteRequest request) {
    KafkaStatus result = kafka.status();
    return RouteResponse.of(statusOf(result.status()), result);
  }

  private static int statusOf(Health.State state) {
    return state == Health.State.DOWN ? UNAVAILABLE : OK;
  }

  /** Runs on the executor, because reading some gauges takes time. */
  private void scrape(RoutingContext routing) {
    executor
        .execute(routing.vertx().getOrCreateContext(), () -> registry.scrape(METRICS_TYPE))
        .onSuccess(text -> routing.response().putHeader("Content-Type", METRICS_TYPE).end(text))
        .onFailure(routing::fail);
  }
}
