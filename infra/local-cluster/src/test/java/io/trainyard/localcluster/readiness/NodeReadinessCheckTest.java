package io.trainyard.localcluster.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeReadinessCheckTest {
  private HttpServer node;
  private NodeReadinessCheck check;
  private final AtomicInteger healthChecks = new AtomicInteger();
  private volatile int status = 503;

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Set before each test.
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    Health health =
        new Health(Health.State.DOWN, "master-1", "master", "1", 1, List.of(), "ours", null);
    byte[] body = Json.bytes(health);
    node.createContext(
        "/health",
        exchange -> {
          healthChecks.incrementAndGet();
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.createContext(
        "/docs",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    node.start();
    check = new NodeReadinessCheck("http://127.0.0.1:" + node.getAddress().getPort(), "ours");
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  @Test
  void aNodeIsNotReadyBeforeTheServicesThatItNeeds() {
    assertThat(check.isReady()).isFalse();
  }

  @Test
  void aNodeStaysReadyWhenAServiceThatItNeedsIsDown() {
    status = 200;
    assertThat(check.isReady()).isTrue();

    status = 503;

    assertThat(check.isReady()).isTrue();
    assertThat(healthChecks).as("they ask every service").hasValue(1);
    check.reset();
    assertThat(check.isReady()).as("a new process").isFalse();
  }

  @Test
  void aNodeThatDoesNotAnswerIsNotReady() {
    status = 200;
    assertThat(check.isReady()).isTrue();

    node.stop(0);

    assertThat(check.isReady()).isFalse();
  }
}
