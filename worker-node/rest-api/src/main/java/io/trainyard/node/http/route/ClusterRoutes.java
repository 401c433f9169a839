package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaClientSettings;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.http.NodeServices;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.openapi.RouteDocs;
import java.time.Duration;
import java.util.List;

/**
 * Routes for the overview and the audit of the cluster, and for its workers.
 *
 * @param kafka {@code host:port} of the brokers for clients outside the cluster
 * @param kafkaClient what Kafka clients need to connect to them
 */
public record ClusterRoutes(
    NodeServices.MasterServices services, List<String> kafka, KafkaClientSettings kafkaClient) {

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers
        .onExecutor(Route.CLUSTER, executors.healthChecks(), this::cluster)
        .onExecutor(Route.CLUSTER_AUDIT, executors.transfers(), this::audit)
        .onExecutor(Route.LEFTOVERS, executors.transfers(), this::leftovers)
        .onExecutor(
            Route.LEFTOVERS_RECOVER,
            executors.transfers(),
            request -> services.recovery().recover())
        .onExecutor(
            Route.LEFTOVERS_PRUNE, executors.transfers(), request -> services.recovery().prune())
        .onExecutor(Route.KAFKA_CLIENT, executors.shortCalls(), request -> kafkaClient)
        .onExecutor(Route.WORKERS, executors.shortCalls(), request -> services.workers().list())
        .onExecutor(Route.WORKER_EXITED, executors.shortCalls(), this::reportExit);
  }

  private RouteResponse reportExit(RouteRequest request) {
    services.workers().reportExit(request.pathParameter("worker"), request.json(WorkerExit.class));
    return RouteResponse.noContent();
  }

  private Leftovers leftovers(RouteRequest request) {
    return request.booleanParameter("unlisted")
        ? services.recovery().unlisted()
        : services.recovery().leftovers();
  }

  private AuditReport audit(RouteRequest request) {
    int minutes =
        request.intParameter(
            "waiting",
            RouteDocs.DEFAULT_AUDIT_WAITING_MINUTES,
            1,
            RouteDocs.MAX_AUDIT_WAITING_MINUTES);
    return services.audits().audit(Duration.ofMinutes(minutes));
  }

  private ClusterView cluster(RouteRequest request) {
    Health health = services.health().check();
    int owned = count(RunState.STARTING) + count(RunState.RUNNING) + count(RunState.PAUSING);
    return new ClusterView(
        health.status().name(),
        health.version(),
        health,
        services.workers().list().workers(),
        kafka,
        count(RunState.QUEUED),
        owned);
  }

  private int count(RunState state) {
    return services.runs().list(RunQuery.all(1).in(state)).total();
  }
}
