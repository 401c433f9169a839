package io.trainyard.desktop.page.run;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An HTTP server with responses set by the test. */
public final class TestMaster implements AutoCloseable {
  private static final Problem NO_ROUTE =
      Problem.of(ErrorCode.NOT_FOUND, "There is no such route.");

  private final HttpServer server;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, String> bodies = new ConcurrentHashMap<>();
  private final Map<String, String> queries = new ConcurrentHashMap<>();

  public TestMaster() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // Like an older master, it has no previews unless a test gives it some.
    server.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestURI().getPath().endsWith("/preview")) {
            reply(exchange, NO_ROUTE);
          } else {
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
          }
        });
    server.start();
  }

  /**
   * Sets the response for a path. A {@link Problem} sets its status code, too; bytes are sent as
   * they are.
   */
  public TestMaster on(String path, Object body) {
    return onEach(path, () -> body);
  }

  /** Sets where the response for a path comes from, for each request. */
  public TestMaster onEach(String path, Supplier<Object> source) {
    return onQuery(path, query -> source.get());
  }

  /** The same for a response that depends on the query. */
  public TestMaster onQuery(String path, Function<String, Object> source) {
    if (path.equals("/")) {
      server.removeContext(path);
    }
    server.createContext(
        path,
        exchange -> {
          bodies.put(
              path, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          Object body = source.apply(String.valueOf(exchange.getRequestURI().getQuery()));
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
          queries.put(path, String.valueOf(exchange.getRequestURI().getQuery()));
          boolean previewsClone = exchange.getRequestURI().getPath().endsWith("/clone/preview");
          reply(exchange, previewsClone && !path.endsWith("/preview") ? NO_ROUTE : body);
        });
    return this;
  }

  private static void reply(HttpExchange exchange, Object body) throws IOException {
    int status = body instanceof Problem problem ? problem.status() : 200;
    String type = body instanceof Problem ? Problem.MEDIA_TYPE : "application/json";
    byte[] bytes = body instanceof byte[] file ? file : Json.bytes(body);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.getResponseHeaders().set(Version.HEADER, Version.CURRENT.text());
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** Accepts event streams; the test writes to each. */
  public BlockingQueue<HttpExchange> streams(String path) {
    BlockingQueue<HttpExchange> open = new LinkedBlockingQueue<>();
    server.createContext(
        path,
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
          exchange.sendResponseHeaders(200, 0);
          // The server of Java 25 sends the headers only with the first flush.
          exchange.getResponseBody().flush();
          open.add(exchange);
        });
    return open;
  }

  public List<String> requests() {
    return requests;
  }

  /** The query parameters of the last request for a path. */
  public @Nullable String query(String path) {
    return queries.get(path);
  }

  /** The body of the last request for a path. */
  public @Nullable String body(String path) {
    return bodies.get(path);
  }

  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  public TrainyardClient client() {
    return new TrainyardClient(ClientConfig.of(List.of(address()), "token"));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
