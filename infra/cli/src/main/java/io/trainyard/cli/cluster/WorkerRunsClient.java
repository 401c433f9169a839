package io.trainyard.cli.cluster;

import io.trainyard.client.http.NodeCheck;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.home.LocalAccessToken;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks each worker which run it is training. Thread-safe. */
final class WorkerRunsClient {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerRunsClient.class);

  private final LocalAccessToken token;
  private final NodeCheck check;
  private final Duration timeout;
  private final HttpClient http;

  /** Sends the token only to workers that pass the check. */
  WorkerRunsClient(LocalAccessToken token, NodeCheck check, Duration timeout) {
    this.token = token;
    this.check = check;
    this.timeout = timeout;
    this.http = HttpClient.newBuilder().connectTimeout(timeout).build();
  }

  /** Run ids by worker name, without workers that are idle or do not answer. */
  Map<String, String> currentRuns(List<ServiceStatus> services) {
    Map<String, CompletableFuture<Optional<String>>> requests = new TreeMap<>();
    services.stream()
        .filter(service -> service.isUp() && service.kind() == ServiceKind.WORKER)
        .forEach(worker -> requests.put(worker.name(), request(worker)));
    Map<String, String> runs = new TreeMap<>();
    requests.forEach((worker, run) -> run.join().ifPresent(id -> runs.put(worker, id)));
    return runs;
  }

  private CompletableFuture<Optional<String>> request(ServiceStatus worker) {
    try {
      check.check(URI.create(worker.address()));
    } catch (TrainyardException e) {
      return CompletableFuture.completedFuture(withoutAnswer(worker, e));
    }
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(worker.address() + Route.STATUS.path()))
            .timeout(timeout)
            .header("Authorization", token.bearer())
            .build();
    return http.sendAsync(request, BodyHandlers.ofByteArray())
        .thenApply(WorkerRunsClient::runIn)
        .exceptionally(failure -> withoutAnswer(worker, failure));
  }

  private static Optional<String> withoutAnswer(ServiceStatus worker, Throwable failure) {
    LOG.atDebug()
        .setCause(failure)
        .addKeyValue("workerId", worker.name())
        .log("worker does not answer");
    return Optional.empty();
  }

  private static Optional<String> runIn(HttpResponse<byte[]> answer) {
    if (answer.statusCode() != 200) {
      return Optional.empty();
    }
    try {
      WorkerView worker = Json.read(answer.body(), WorkerView.class);
      return Optional.ofNullable(worker.run()).map(run -> run.runId());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
