package io.trainyard.localcluster.control;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.LocalAccessToken;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The supervisor's HTTP endpoint on loopback: {@code GET /status}, {@code POST /down}, {@code POST
 * /workers}, {@code DELETE /workers/NAME}, {@code POST /sharing} and {@code DELETE /sharing}, all
 * with the bearer token. {@code /status?after=R&wait=S} answers once the revision of the status is
 * not R, or after S seconds. One thread answers all requests, so no request may block for longer
 * than it takes to check some ports.
 */
final class SupervisorServer implements AutoCloseable {
  /** Differs from every revision, so that a client that sends it gets an answer at once. */
  static final long NO_REVISION = -1;

  static final String REVISION_HEADER = "Trainyard-Revision";

  /** Names the worker that was added or removed. */
  static final String WORKER_HEADER = "Trainyard-Worker";

  static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

  private static final Logger LOG = LoggerFactory.getLogger(SupervisorServer.class);
  private static final Pattern AFTER = Pattern.compile("after=(-?\\d{1,18})&wait=(\\d{1,4})");

  private final HttpServer server;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("supervisor-server"));
  private final LocalAccessToken token;
  private final Commands commands;
  private final StatusRevision revision;

  /** The requests that the supervisor accepts. None of them waits for what it starts. */
  interface Commands {
    LocalClusterStatus status();

    void down();

    String addWorker() throws IOException;

    void removeWorker(String name) throws IOException;

    void share() throws IOException;

    void stopSharing() throws IOException;
  }

  SupervisorServer(LocalAccessToken token, Commands commands, StatusRevision revision)
      throws IOException {
    this.token = token;
    this.commands = commands;
    this.revision = revision;
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    this.server = HttpServer.create(new InetSocketAddress(loopback, 0), 16);
    server.createContext("/", this::handle);
    server.setExecutor(thread);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    thread.shutdown();
  }

  private void handle(HttpExchange exchange) throws IOException {
    if (!isFromHere(exchange)) {
      send(exchange, 403, Map.of("detail", "this endpoint answers local programs only"));
    } else if (!isAllowed(exchange)) {
      send(exchange, 401, Map.of("detail", "the bearer token is missing or wrong"));
    } else {
      route(exchange);
    }
  }

  private void route(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    switch (exchange.getRequestMethod() + " " + path.replaceFirst("^(/workers)/.+", "$1/NAME")) {
      case "GET /status" -> sendNextStatus(exchange);
      case "POST /down" -> {
        try {
          sendStatus(exchange, 202);
        } finally {
          commands.down(); // Last, because this process may exit before it sends anything else.
        }
      }
      case "POST /workers" -> change(exchange, commands::addWorker);
      case "DELETE /workers/NAME" ->
          change(
              exchange,
              () -> {
                String name = path.substring("/workers/".length());
                commands.removeWorker(name);
                return name;
              });
      case "POST /sharing" ->
          change(
              exchange,
              () -> {
                commands.share();
                return "";
              });
      case "DELETE /sharing" ->
          change(
              exchange,
              () -> {
                commands.stopSharing();
                return "";
              });
      default -> send(exchange, 404, Map.of("detail", "no such route"));
    }
  }

  @FunctionalInterface
  private interface WorkerChange {
    String worker() throws IOException;
  }

  private void change(HttpExchange exchange, WorkerChange change) throws IOException {
    try {
      exchange.getResponseHeaders().set(WORKER_HEADER, change.worker());
    } catch (LocalClusterException e) {
      send(exchange, 409, Map.of("detail", String.valueOf(e.getMessage())));
      return;
    }
    sendStatus(exchange, 202);
  }

  /** Answers at the next change of the status, or after the time limit. */
  private void sendNextStatus(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    Matcher asked = AFTER.matcher(query == null ? "" : query);
    if (!asked.matches()) {
      sendStatus(exchange, 200);
      return;
    }
    long wait = Math.min(Long.parseLong(asked.group(2)), LONGEST_WAIT.toSeconds());
    var _ =
        revision
            .changeAfter(Long.parseLong(asked.group(1)))
            .completeOnTimeout(null, wait, TimeUnit.SECONDS)
            .thenRunAsync(() -> sendDelayedStatus(exchange), thread);
  }

  private void sendDelayedStatus(HttpExchange exchange) {
    try {
      sendStatus(exchange, 200);
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("a client that waited for a change has disconnected");
    }
  }

  /** Reads the revision first, so that a change in between is sent twice instead of never. */
  private void sendStatus(HttpExchange exchange, int code) throws IOException {
    exchange.getResponseHeaders().set(REVISION_HEADER, Long.toString(revision.current()));
    send(exchange, code, commands.status());
  }

  /** Refuses requests that a web page made a browser send: they have another Host or an Origin. */
  private boolean isFromHere(HttpExchange exchange) {
    String host = exchange.getRequestHeaders().getFirst("Host");
    return ("127.0.0.1:" + port()).equals(host)
        && !exchange.getRequestHeaders().containsKey("Origin");
  }

  private boolean isAllowed(HttpExchange exchange) {
    @Nullable String header = exchange.getRequestHeaders().getFirst("Authorization");
    return header != null && token.isBearer(header);
  }

  private static void send(HttpExchange exchange, int code, Object body) throws IOException {
    try (exchange) {
      byte[] json = Json.bytes(body);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(code, json.length);
      exchange.getResponseBody().write(json);
    }
  }
}
