package io.trainyard.node.http;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.node.config.AuthMode;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.http.security.AccessFilter;
import io.trainyard.node.http.security.ServerAccessToken;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's web server. One event loop accepts requests, and bounded executors handle those that
 * block. {@link #start} returns as soon as the server listens; {@link #close} is thread-safe.
 */
public final class WebServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
  private static final int BACKLOG = 1024;
  private static final int MAX_FORM_TEXT_BYTES = 4096;

  /** This is enough for the pictures of a request for predictions. */
  private static final int MAX_FORM_FIELDS = 1024;

  static final long CLOSE_SECONDS = 5;

  private final Vertx vertx;
  private final HttpServer server;
  private final RequestExecutors executors;
  private final NodeRouter router;
  private final String host;

  private WebServer(
      Vertx vertx, HttpServer server, RequestExecutors executors, NodeRouter router, String host) {
    this.vertx = vertx;
    this.server = server;
    this.executors = executors;
    this.router = router;
    this.host = host;
  }

  /**
   * Starts the server.
   *
   * @param version version of the program, for the documentation
   * @param registry the metrics that /metrics shows; request durations are added to it
   * @throws WebServerStartException if the port is in use or the access token cannot be read
   */
  public static WebServer start(
      NodeConfig config,
      String version,
      NodeServices services,
      PrometheusMeterRegistry registry,
      HttpLimits limits) {
    ServerAccessToken token = readToken(config);
    Vertx vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(4)
                .setInternalBlockingPoolSize(4)
                .setFileSystemOptions(
                    new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)));
    RequestExecutors executors = RequestExecutors.create(registry);
    NodeRouter router =
        NodeRouter.create(vertx, config, version, services, registry, limits, executors, token);
    ConnectionLimiter connectionLimiter = router.connectionLimiter();
    HttpServer server =
        vertx
            .createHttpServer(options(config))
            .connectionHandler(connectionLimiter::connectionOpened)
            .invalidRequestHandler(WebServer::rejectInvalidRequest)
            .exceptionHandler(e -> LOG.atDebug().setCause(e).log("Connection failed"))
            .requestHandler(router.router());
    WebServer web = new WebServer(vertx, server, executors, router, config.http().host());
    web.listen(config);
    return web;
  }

  /** The port on which the server listens; if port 0 was configured, the one that was chosen. */
  public int port() {
    return server.actualPort();
  }

  public URI address() {
    return URI.create("http://" + host + ":" + port());
  }

  private void listen(NodeConfig config) {
    try {
      awaitListening(server.listen(), host + ":" + config.http().port());
    } catch (WebServerStartException e) {
      close();
      throw e;
    }
  }

  /**
   * Has no time limit: a port in use fails at once, whereas a busy computer can delay the event
   * loop for any time. Whoever starts the node limits the start as a whole.
   */
  static void awaitListening(Future<?> listening, String address) {
    try {
      listening.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new WebServerStartException(
          "Cannot listen on %s (%s); set trainyard.http.port to a free port."
              .formatted(address, cause.getMessage()),
          cause);
    }
  }

  private static HttpServerOptions options(NodeConfig config) {
    HttpServerOptions options = new HttpServerOptions();
    options.setHost(config.http().host()).setPort(config.http().port()).setAcceptBacklog(BACKLOG);
    return options
        .setMaxHeaderSize(HttpLimits.MAX_HEADER_BYTES)
        .setMaxInitialLineLength(HttpLimits.MAX_REQUEST_LINE_BYTES)
        .setMaxFormAttributeSize(MAX_FORM_TEXT_BYTES)
        .setMaxFormFields(MAX_FORM_FIELDS)
        .setMaxFormBufferedBytes(MAX_FORM_TEXT_BYTES)
        .setHttp2ClearTextEnabled(false)
        .setHandle100ContinueAutomatically(false);
  }

  /** Answers invalid HTTP and too long headers, which never reach the router. */
  private static void rejectInvalidRequest(HttpServerRequest request) {
    Problem problem =
        Problem.of(
            ErrorCode.INVALID_REQUEST,
            "The request must be valid HTTP/1.1 with a request line of at most "
                + HttpLimits.MAX_REQUEST_LINE_BYTES
                + " bytes and headers of at most "
                + HttpLimits.MAX_HEADER_BYTES
                + " bytes.");
    request
        .response()
        .setStatusCode(problem.status())
        .putHeader("Content-Type", Problem.MEDIA_TYPE)
        .putHeader("Connection", "close")
        .end(Buffer.buffer(Json.bytes(problem)))
        .onComplete(sent -> ConnectionAbort.abort(request.connection()));
  }

  private static @Nullable ServerAccessToken readToken(NodeConfig config) {
    if (config.auth() == AuthMode.NONE) {
      return null;
    }
    try {
      return ServerAccessToken.readOrCreate(
          config.tokenFile(), AccessFilter.curlHeaderFile(config));
    } catch (IOException e) {
      throw new WebServerStartException(
          "Cannot use the token file " + config.tokenFile() + ": " + e.getMessage() + ".", e);
    }
  }

  /** Rejects new requests, gives running ones a short time to finish, then aborts them. */
  @Override
  public void close() {
    awaitQuietly(server.close(), "server");
    router.close();
    executors.close();
    awaitQuietly(vertx.close(), "event loop");
  }

  private static void awaitQuietly(Future<?> closing, String what) {
    try {
      closing
          .toCompletionStage()
          .toCompletableFuture()
          .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException e) {
      LOG.atWarn().addKeyValue("part", what).setCause(e).log("Web server did not close cleanly");
    }
  }
}
