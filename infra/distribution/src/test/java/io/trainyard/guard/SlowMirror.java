package io.trainyard.guard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A Maven repository on loopback: the files of a folder, and one library that arrives slowly. */
final class SlowMirror implements AutoCloseable {
  /** The elements of a pom that name the slow library. */
  static final String LIBRARY =
      "<groupId>test</groupId><artifactId>slow</artifactId><version>1</version>";

  private static final String LIBRARY_PATH = "/test/slow/1/slow-1";

  private final Path folder;
  private final Duration downloadTime;
  private final AtomicInteger downloads = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  SlowMirror(Path folder, Duration downloadTime) throws IOException {
    this.folder = folder;
    this.downloadTime = downloadTime;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  /** A settings.xml that sends every request of Maven here. */
  String settings() {
    return """
    <settings><mirrors><mirror>
      <id>slow</id><mirrorOf>*</mirrorOf><url>http://127.0.0.1:%d</url>
    </mirror></mirrors></settings>
    """
        .formatted(server.getAddress().getPort());
  }

  /** How often the slow library was sent to its end. */
  int downloads() {
    return downloads.get();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      // On a connection that stays open, each small answer would wait for a delayed
      // acknowledgement.
      exchange.getResponseHeaders().set("Connection", "close");
      String path = exchange.getRequestURI().normalize().getPath();
      Path file = folder.resolve(path.substring(1)).normalize();
      if (path.equals(LIBRARY_PATH + ".jar")) {
        trickle(exchange);
      } else if (path.equals(LIBRARY_PATH + ".pom")) {
        String pom = "<project><modelVersion>4.0.0</modelVersion>" + LIBRARY + "</project>";
        send(exchange, pom.getBytes(StandardCharsets.UTF_8));
      } else if (file.startsWith(folder) && Files.isRegularFile(file)) {
        send(exchange, Files.readAllBytes(file));
      } else {
        exchange.sendResponseHeaders(404, -1);
      }
    }
  }

  private static void send(HttpExchange exchange, byte[] body) throws IOException {
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
  }

  /** Sends one byte a second. */
  private void trickle(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, downloadTime.toSeconds());
    try {
      for (long sent = 0; sent < downloadTime.toSeconds(); sent++) {
        Thread.sleep(1000);
        exchange.getResponseBody().write(0);
        exchange.getResponseBody().flush();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the mirror was closed");
    }
    downloads.incrementAndGet();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
