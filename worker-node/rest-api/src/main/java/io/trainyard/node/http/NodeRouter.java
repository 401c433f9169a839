package io.trainyard.node.http;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.cluster.KafkaClientSettings;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.config.HostPort;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.http.NodeServices.MasterServices;
import io.trainyard.node.http.openapi.OpenApiDocument;
import io.trainyard.node.http.predict.PredictionsRoute;
import io.trainyard.node.http.route.AssessmentRoutes;
import io.trainyard.node.http.route.ClusterRoutes;
import io.trainyard.node.http.route.DatasetRoutes;
import io.trainyard.node.http.route.DocsRoutes;
import io.trainyard.node.http.route.EncoderRoutes;
import io.trainyard.node.http.route.HealthRoutes;
import io.trainyard.node.http.route.ModelRoutes;
import io.trainyard.node.http.route.PeopleRoutes;
import io.trainyard.node.http.route.RunMetricsRoute;
import io.trainyard.node.http.route.RunRoutes;
import io.trainyard.node.http.route.ScriptRoutes;
import io.trainyard.node.http.route.SearchRoutes;
import io.trainyard.node.http.route.SeriesRoute;
import io.trainyard.node.http.route.SingleItemPredictRoutes;
import io.trainyard.node.http.security.AccessFilter;
import io.trainyard.node.http.security.ServerAccessToken;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.http.stream.SseRoutes;
import io.trainyard.node.http.upload.FileUploadRoutes;
import io.trainyard.node.http.upload.RequestFolders;
import io.trainyard.node.http.upload.UploadTempFolder;
import io.trainyard.node.report.Reports;
import io.trainyard.node.service.EventStreams;
import io.trainyard.node.team.People;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The router of a node. It binds every route of the node's role to a handler or to the forwarding
 * to a master; a route without either prevents the start.
 */
record NodeRouter(
    Router router,
    ServedRoutes servedRoutes,
    ConnectionLimiter connectionLimiter,
    MasterForwarding forwarding)
    implements AutoCloseable {
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  static NodeRouter create(
      Vertx vertx,
      NodeConfig config,
      String version,
      NodeServices services,
      PrometheusMeterRegistry registry,
      HttpLimits limits,
      RequestExecutors executors,
      @Nullable ServerAccessToken token) {
    ServedRoutes servedRoutes = new ServedRoutes(config.role());
    Router router = Router.router(vertx);
    NodeRouter node =
        new NodeRouter(
            router,
            servedRoutes,
            new ConnectionLimiter(vertx, limits, registry),
            new MasterForwarding(vertx, config.master().urls()));
    new HttpErrorHandler(servedRoutes).install(router);
    router.route().handler(node.connectionLimiter::requestStarted);
    router.route().handler(new HttpMetrics(registry)::startTiming);
    router.route().handler(NodeRouter::addCommonHeaders);
    router.route().handler(NodeRouter::rejectOtherVersion);
    router.route().handler(NodeRouter::rejectMalformedUri);
    MasterServices master = services instanceof MasterServices own ? own : null;
    People people = master == null ? null : master.permissions().people();
    router
        .route()
        .handler(new AccessFilter(config, token, master == null ? null : master.tokens(), people));
    RouteHandlers handlers = new RouteHandlers(limits);
    new HealthRoutes(services.health(), services.kafka(), registry, executors.healthChecks())
        .addTo(handlers);
    new DocsRoutes(() -> OpenApiDocument.yaml(servedRoutes, version)).addTo(handlers, router);
    new SseRoutes(
            streams(services),
            executors.healthChecks(),
            limits,
            config.http().maxStreams(),
            master == null ? Optional.of(node.forwarding()::forward) : Optional.empty(),
            registry)
        .addTo(handlers);
    if (master != null) {
      addMasterRoutes(handlers, master, config, version, limits, executors);
    } else if (services instanceof NodeServices.WorkerServices worker) {
      handlers.onExecutor(Route.STATUS, executors.shortCalls(), request -> worker.status().get());
    }
    TeamGuard guard =
        master == null ? null : new TeamGuard(master.permissions(), executors.shortCalls());
    servedRoutes.routes().forEach(route -> node.bindRoute(route, handlers, guard));
    return node;
  }

  /** A worker knows runs by id only, and forwards other requests for a stream to the master. */
  private static EventStreams streams(NodeServices services) {
    if (services instanceof MasterServices master) {
      return (run, lastEventId, subscriber) ->
          master
              .streams()
              .subscribe(run == null ? null : master.runs().idOf(run), lastEventId, subscriber);
    }
    return services.streams();
  }

  private static void addMasterRoutes(
      RouteHandlers handlers,
      MasterServices master,
      NodeConfig config,
      String version,
      HttpLimits limits,
      RequestExecutors executors) {
    // Without brokers, control centers read the event streams.
    List<String> kafka =
        config.embeddedDir().isPresent()
            ? List.of()
            : config.kafka().advertised().orElse(config.kafka().bootstrap()).stream()
                .map(HostPort::toString)
                .toList();
    new RunRoutes(master.runs()).addTo(handlers, executors.shortCalls());
    new RunMetricsRoute(master.runs(), executors.histories(), limits, version).addTo(handlers);
    new SeriesRoute(master.series(), master.runs(), executors.histories(), limits).addTo(handlers);
    new SearchRoutes(master.searches()).addTo(handlers, executors.shortCalls());
    new DatasetRoutes(master.datasets(), master.assessments()).addTo(handlers, executors);
    new ModelRoutes(master.models(), master.transfers(), executors, limits, version)
        .addTo(handlers);
    new SingleItemPredictRoutes(master.predictor()).addTo(handlers, executors);
    Reports reports =
        new Reports(
            master.runs(), master.datasets(), master.models(), master.assessments(), version);
    new AssessmentRoutes(master.assessments(), master.predictor(), reports)
        .addTo(handlers, executors);
    new PeopleRoutes(master.permissions().storage(), master.tokens())
        .addTo(handlers, executors.shortCalls());
    Map<String, String> kafkaClient = new HashMap<>();
    config.kafka().configFile().ifPresent(file -> kafkaClient.putAll(file.values()));
    kafkaClient.put("bootstrap.servers", String.join(",", kafka));
    new ClusterRoutes(master, kafka, new KafkaClientSettings(kafkaClient))
        .addTo(handlers, executors);
    UploadTempFolder uploads = UploadTempFolder.forUploads(config.dataDir());
    deleteLeftovers(uploads, config);
    RequestFolders folders =
        new RequestFolders(uploads, executors.transfers(), limits, config.http().uploadMaxBytes());
    new FileUploadRoutes(master.datasets(), master.uploads(), master.transfers(), folders)
        .addTo(handlers, executors.shortCalls());
    new ScriptRoutes(master.scripts(), master.runs(), folders).addTo(handlers, executors);
    new EncoderRoutes(master.encoders(), folders).addTo(handlers, executors.shortCalls());
    UploadTempFolder answers = UploadTempFolder.forAnswers(config.dataDir());
    new PredictionsRoute(
            master.predictor(),
            new RequestFolders(
                answers, executors.batches(), limits, config.http().uploadMaxBytes()),
            executors.rows())
        .addTo(handlers);
  }

  private static void deleteLeftovers(UploadTempFolder folder, NodeConfig config) {
    try {
      folder.deleteLeftovers();
    } catch (IOException e) {
      throw new WebServerStartException(
          "Cannot use the folder " + config.dataDir() + " (trainyard.data-dir): " + e + ".", e);
    }
  }

  private void bindRoute(Route route, RouteHandlers handlers, @Nullable TeamGuard guard) {
    Handler<RoutingContext> handler =
        servedRoutes.forwards(route)
            ? forwarding::forward
            : handlers
                .handlerOf(route)
                .orElseThrow(() -> new IllegalStateException("no handler for " + route));
    io.vertx.ext.web.Route bound = router.route(ServedRoutes.routerPattern(route));
    ServedRoutes.methodsOf(route).forEach(method -> bound.method(HttpMethod.valueOf(method)));
    bound
        .setName(route.name())
        .handler(context -> {
          HttpMetrics.setRoute(context, route);
          if (guard != null) {
            guard.handle(route, context, handler);
          } else if (AccessFilter.needsMaster(context)) {
            forwarding.forward(context);
          } else {
            handler.handle(context);
          }
        });
  }

  private static void addCommonHeaders(RoutingContext context) {
    context
        .response()
        .putHeader("X-Content-Type-Options", "nosniff")
        .putHeader("Cache-Control", "no-store")
        .putHeader(Version.HEADER, Version.CURRENT.text());
    if (context.request().method().equals(HttpMethod.HEAD)) {
      context.addHeadersEndHandler(end -> addContentLength(context.response()));
    }
    context.next();
  }

  /** Vert.x omits the body of a response to HEAD, but also its length. */
  private static void addContentLength(HttpServerResponse response) {
    if (response.bytesWritten() > 0 && !response.headers().contains("Content-Length")) {
      response.putHeader("Content-Length", Long.toString(response.bytesWritten()));
    }
  }

  /** A request without a version, such as curl's, is served. */
  private static void rejectOtherVersion(RoutingContext context) {
    String stated = context.request().getHeader(Version.HEADER);
    if (stated != null) {
      Version.requireSame(Version.of(stated), Version.CURRENT);
    }
    context.next();
  }

  private static void rejectMalformedUri(RoutingContext context) {
    if (BAD_ESCAPE.matcher(context.request().uri()).find()) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "Each % in the address must be followed by two hex digits.");
    }
    context.next();
  }

  @Override
  public void close() {
    forwarding.close();
  }
}
