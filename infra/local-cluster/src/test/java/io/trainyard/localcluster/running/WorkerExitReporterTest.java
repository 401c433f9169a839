package io.trainyard.localcluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.StubServer;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.process.StartedProcessesFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerExitReporterTest {
  private static final Service WORKER = new Service(ServiceKind.WORKER, 2);

  private final StubServer master = new StubServer();
  private final List<WorkerExit> reports = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    master.close();
  }

  @Test
  void repeatsTheReportOfARemovedWorkerUntilTheMasterAcceptsIt(@TempDir Path folder)
      throws Exception {
    master.on("/api/v1/workers/worker-2/exited", this::answer);
    Service service = new Service(ServiceKind.MASTER, 1);
    ServiceEndpoints endpoints =
        new ServiceEndpoints(Map.of(service, master.address().getPort()), Map.of());
    WorkerExitReporter reporter =
        new WorkerExitReporter(
            new StartedProcessesFile(folder.resolve("processes.json")),
            endpoints,
            "",
            TrainyardHome.open(folder).token(),
            delay -> Runnable::run);

    reporter.removed(WORKER, 7);

    WorkerExit forGood = new WorkerExit(7, true);
    await().untilAsserted(() -> assertThat(reports).containsExactly(forGood, forGood, forGood));
  }

  @Test
  void aFullDiskDoesNotKeepTheSupervisorFromNoticingAnEnd(@TempDir Path folder) throws Exception {
    Path missing = folder.resolve("deleted/processes.json");
    WorkerExitReporter reporter =
        new WorkerExitReporter(
            new StartedProcessesFile(missing),
            new ServiceEndpoints(Map.of(), Map.of()),
            "",
            TrainyardHome.open(folder).token());

    reporter.started(WORKER, 7);
    reporter.ended(WORKER, 7, 0);

    assertThat(missing).doesNotExist();
  }

  /**
   * Closes the first connection without an answer, answers 503 to the second request and accepts
   * the third.
   */
  private void answer(HttpExchange exchange) throws IOException {
    reports.add(Json.read(exchange.getRequestBody().readAllBytes(), WorkerExit.class));
    if (reports.size() == 1) {
      exchange.close();
    } else {
      StubServer.json(exchange, reports.size() == 2 ? 503 : 200, Map.of());
    }
  }
}
