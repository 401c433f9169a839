package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaClientSettings;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.http.NodeServices;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.openapi.RouteDocs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Routes for the state of the cluster: its workers, computers, events, storage and audit.
 *
 * @param kafka {@code host:port} of the brokers for clients outside the cluster
 * @param kafkaClient what Kafka clients need to connect to them
 */
public record ClusterRoutes(
    NodeServices.MasterServices services, List<String> kafka, KafkaClientSettings kafkaClient) {

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    RequestExecutor calls = executors.shortCalls();
    RequestExecutor transfers = executors.transfers();
    handlers
        .onExecutor(Route.CLUSTER, executors.healthChecks(), this::cluster)
        .onExecutor(Route.CLUSTER_AUDIT, transfers, this::audit)
        .onExecutor(Route.LEFTOVERS, transfers, this::leftovers)
        .onExecutor(Route.LEFTOVERS_RECOVER, transfers, request -> services.recovery().recover())
        .onExecutor(Route.LEFTOVERS_PRUNE, transfers, request -> services.recovery().prune())
        .onExecutor(Route.STORAGE, transfers, request -> services.storage().report())
        .onExecutor(Route.STORAGE_FREE, transfers, request -> services.storage().free())
        .onExecutor(Route.COMPUTERS, calls, request -> services.monitoring().computers())
        .onExecutor(Route.CLUSTER_EVENTS, calls, this::events)
        .onExecutor(Route.CLUSTER_LOAD, calls, this::load)
        .onExecutor(
            Route.RUN_TIMELINE,
            calls,
            request ->
                services.monitoring().timeline(services.runs().idOf(request.pathParameter("run"))))
        .onExecutor(Route.KAFKA_CLIENT, calls, request -> kafkaClient)
        .onExecutor(Route.WORKERS, calls, request -> services.workers().list())
        .withoutContent(
            Route.WORKER_EXITED,
            calls,
            request ->
                services
                    .workers()
                    .reportExit(request.pathParameter("worker"), request.json(WorkerExit.class)));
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

  private EventList events(RouteRequest request) {
    return request.queryParameter("hours").isEmpty()
        ? services.monitoring().events()
        : services.monitoring().events(request.intParameter("hours", 1, 1, EventList.MAX_HOURS));
  }

  private LoadHistory load(RouteRequest request) {
    int hours = request.intParameter("hours", 1, 1, LoadHistory.MAX_HOURS);
    Optional<String> computer = request.queryParameter("computer");
    String name = computer.or(() -> request.queryParameter("service")).orElse("master-1");
    return services.monitoring().load(name, computer.isPresent(), hours);
  }
}
