package io.trainyard.acceptance;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A hub on this computer that is busy, then slow, then breaks off, and at last sends its file. */
final class UnreliableHub implements AutoCloseable {
  static final int BUSY_SECONDS = 8;
  static final int BYTES_BEFORE_THE_BREAK = 30_000_000;
  private static final int SLOW_SECONDS = 6;

  final List<Request> requests = new CopyOnWriteArrayList<>();
  private final byte[] file;
  private final HttpServer server;
  private boolean probeForgotten;

  record Request(long nanos, String authorization, int position) {}

  UnreliableHub(byte[] file) throws IOException {
    this.file = file.clone();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String range = exchange.getRequestHeaders().getOrDefault("Range", List.of("0")).get(0);
    int position = Integer.parseInt(range.replaceAll("\\D", ""));
    String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    forgetUnheardProbe();
    requests.add(new Request(System.nanoTime(), authorization, position));
    switch (requests.size()) {
      case 1 -> refuse(exchange, 429, "RateLimit", "\"resolvers\";r=0;t=" + BUSY_SECONDS);
      case 2 ->
          CompletableFuture.delayedExecutor(
                  SLOW_SECONDS, TimeUnit.SECONDS, DaemonThreads.perTask("test"))
              .execute(() -> send(exchange, position, BYTES_BEFORE_THE_BREAK));
      case 3 -> refuse(exchange, 503, "Retry-After", "2");
      default -> send(exchange, position, file.length);
    }
  }

  /**
   * On a busy computer, the master's probe ends before it has read the refusal. So the download
   * gets one of its own.
   */
  private void forgetUnheardProbe() {
    if (!probeForgotten
        && requests.size() == 1
        && System.nanoTime() - requests.get(0).nanos() < TimeUnit.SECONDS.toNanos(BUSY_SECONDS)) {
      probeForgotten = true;
      requests.clear();
    }
  }

  private static void refuse(HttpExchange exchange, int status, String header, String value)
      throws IOException {
    exchange.getResponseHeaders().add(header, value);
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  private void send(HttpExchange exchange, int from, int to) {
    try (exchange) {
      exchange
          .getResponseHeaders()
          .add("Content-Range", "bytes %d-%d/%d".formatted(from, file.length - 1, file.length));
      exchange.sendResponseHeaders(206, file.length - from);
      exchange.getResponseBody().write(file, from, to - from);
      exchange.getResponseBody().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
