package io.trainyard.system.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server on loopback to which a script reports. Other users of the computer can reach it, so
 * its address contains a secret. Whatever ids a request names, it acts on the runs of its host.
 */
final class ScriptRelay implements AutoCloseable {
  private static final int MAX_BODY_BYTES = 32 << 20;
  private static final String ARTIFACTS = "/api/2.0/mlflow-artifacts/artifacts";
  private static final Pattern MLFLOW = Pattern.compile("^/api/[23]\\.0/(preview/)?mlflow/");

  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(0, 256, 10, TimeUnit.SECONDS, new SynchronousQueue<>());
  private final String prefix;
  private final HttpServer server;
  private final TrainyardRoutes own;
  private final MlflowRoutes mlflow;

  ScriptRelay(String secret, CommandRuns group, ExitReason exit, List<String> command)
      throws IOException {
    // Otherwise each answer waits 40 ms between its head and its body.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    prefix = "/" + secret;
    own = new TrainyardRoutes(group, exit);
    mlflow = new MlflowRoutes(group, command);
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    server = HttpServer.create(new InetSocketAddress(loopback, 0), 128);
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  static String newSecret() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + prefix;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String given = path.substring(0, Math.min(path.length(), prefix.length()));
      if (!MessageDigest.isEqual(prefix.getBytes(UTF_8), given.getBytes(UTF_8))) {
        send(exchange, 403, refusal(ErrorCode.FORBIDDEN, "This is not the address of a run."));
        return;
      }
      int status = 200;
      Object answer;
      try {
        answer = route(exchange, path.substring(prefix.length()));
      } catch (TrainyardException e) {
        status = e.code().status();
        answer = refusal(e.code(), e.problem().detail());
      } catch (JsonProcessingException e) {
        status = 400;
        answer = refusal(ErrorCode.INVALID_REQUEST, "Invalid body: " + e.getOriginalMessage());
      }
      // A client that cannot finish its request would repeat it instead of reading the refusal.
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      send(exchange, status, answer);
    }
  }

  private Object route(HttpExchange exchange, String path) throws IOException {
    String method = exchange.getRequestMethod();
    InputStream body = exchange.getRequestBody();
    Matcher tracking = MLFLOW.matcher(path);
    if (path.startsWith(ARTIFACTS)) {
      return artifact(exchange, path.substring(ARTIFACTS.length()).replaceFirst("^/", ""));
    } else if (tracking.lookingAt()) {
      return mlflow.answer(
          method + " " + tracking.replaceFirst(""),
          method.matches("POST|PATCH") ? read(body, JsonNode.class) : query(exchange));
    }
    String sender = path.replaceFirst("^/api/v1/runs/([^/]{1,64})/.*", "$1");
    return switch (method + " " + path.replace("/runs/" + sender + "/", "/runs/ID/")) {
      case "POST /api/v1/scripts" -> own.begin(query(exchange), read(body, ScriptRequest.class));
      case "POST /api/v1/runs/ID/batches" -> own.report(sender, read(body, ScriptReport.class));
      case "POST /api/v1/runs/ID/events" ->
          own.decode(sender, read(body, TrainyardRoutes.Events.class));
      case "POST /api/v1/runs/ID/end" -> own.end(sender, read(body, ScriptEnd.class));
      case "PUT /api/v1/runs/ID/file" ->
          own.store(sender, query(exchange).path("name").asText(), body);
      default -> throw unknown(method, path);
    };
  }

  private Object artifact(HttpExchange exchange, String path) throws IOException {
    return switch (exchange.getRequestMethod()) {
      case "PUT" -> mlflow.store(path, exchange.getRequestBody());
      case "GET" ->
          path.isEmpty()
              ? mlflow.artifacts().list(query(exchange).path("path").asText())
              : mlflow.artifacts().open(path);
      default -> throw unknown(exchange.getRequestMethod(), ARTIFACTS);
    };
  }

  private static TrainyardException unknown(String method, String path) {
    return new TrainyardException(
        ErrorCode.NOT_FOUND,
        "`trainyard run` does not support " + Words.printable(method + " " + path) + ".");
  }

  static byte[] bytes(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(MAX_BODY_BYTES + 1);
    if (bytes.length > MAX_BODY_BYTES) {
      throw new TrainyardException(ErrorCode.BODY_TOO_LARGE, "A request can have at most 32 MB.");
    }
    return bytes;
  }

  private static <T> T read(InputStream body, Class<T> type) throws IOException {
    return Optional.ofNullable(Json.read(bytes(body), type))
        .orElseThrow(() -> new TrainyardException(ErrorCode.INVALID_REQUEST, "The body is null."));
  }

  private static JsonNode query(HttpExchange exchange) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      fields.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
    }
    return fields;
  }

  /** In the fields of both Trainyard and MLflow, whose clients repeat none of these statuses. */
  private static Object refusal(ErrorCode code, String detail) {
    String mlflow =
        switch (code) {
          case FORBIDDEN -> "PERMISSION_DENIED";
          case NOT_FOUND -> "ENDPOINT_NOT_FOUND";
          default -> "INVALID_PARAMETER_VALUE";
        };
    return Map.of("code", code, "detail", detail, "error_code", mlflow, "message", detail);
  }

  private static void send(HttpExchange exchange, int status, Object answer) throws IOException {
    if (answer instanceof InputStream file) {
      try (file) {
        exchange.sendResponseHeaders(status, 0);
        file.transferTo(exchange.getResponseBody());
      }
      return;
    }
    byte[] json = Json.bytes(answer);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, json.length);
    exchange.getResponseBody().write(json);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
