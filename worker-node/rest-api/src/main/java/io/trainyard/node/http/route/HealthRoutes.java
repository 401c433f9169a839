package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.node.service.KafkaDiagnostics;

/** Routes for the health of the node and of Kafka; 503 with the usual body means DOWN. */
public record HealthRoutes(HealthProbe health, KafkaDiagnostics kafka) {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers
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
}
