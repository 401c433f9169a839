package io.trainyard.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.trainyard.client.http.NodeCheck;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.home.LocalAccessToken;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WorkerRunsClientTest {
  private static final RunProgress RUN =
      new RunProgress("r1", 1, RunProgress.Phase.TRAINING, 1, 2, 3, 4, null, null);

  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private HttpServer worker;

  @BeforeEach
  void start() throws IOException {
    worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] view =
        Json.bytes(
            new WorkerView(
                "UP", "worker-1", "a", "cpu", 1, 0, List.of(), Instant.EPOCH, RUN, null));
    worker.createContext(
        Route.STATUS.path(),
        exchange -> {
          tokens.add(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(200, view.length);
          exchange.getResponseBody().write(view);
          exchange.close();
        });
    worker.start();
  }

  @AfterEach
  void stop() {
    worker.stop(0);
  }

  @Test
  void onlyWorkersThatPassTheCheckGetTheToken() {
    assertThat(currentRuns(node -> {})).containsExactly(Map.entry("worker-1", "r1"));
    assertThat(tokens).containsExactly("Bearer secret");

    assertThat(
            currentRuns(
                node -> {
                  throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "taken");
                }))
        .isEmpty();
    assertThat(tokens).hasSize(1);
  }

  private Map<String, String> currentRuns(NodeCheck check) {
    String address = "http://127.0.0.1:" + worker.getAddress().getPort();
    return new WorkerRunsClient(new LocalAccessToken("secret"), check, Duration.ofMinutes(3))
        .currentRuns(
            List.of(
                new ServiceStatus(
                    "worker-1", ServiceKind.WORKER, 1L, address, State.UP, null, 0, null)));
  }
}
