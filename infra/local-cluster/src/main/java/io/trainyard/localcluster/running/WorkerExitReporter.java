package io.trainyard.localcluster.running;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.home.LocalAccessToken;
import io.trainyard.localcluster.process.StartedProcessesFile;
import io.trainyard.localcluster.supervise.ChildProcessListener;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the running processes for the cleanup after a crash, and reports the exit of a worker to
 * the master, so that its run does not wait for a heartbeat timeout. Called on the supervisor's
 * thread.
 */
final class WorkerExitReporter implements ChildProcessListener {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerExitReporter.class);
  private static final int TERMINATED = 143;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);

  /** All delays and request timeouts together add up to about five minutes. */
  private static final Duration LONGEST_RETRY_DELAY = FIRST_RETRY_DELAY.multipliedBy(128);

  private final StartedProcessesFile startedProcesses;
  private final ServiceEndpoints endpoints;
  private final String nodeIdPrefix;
  private final LocalAccessToken token;
  private final Function<Duration, Executor> timer;
  private final List<String> abruptEnds = new CopyOnWriteArrayList<>();

  /** The client is created at its first use, because creating it would delay the master's start. */
  private static final class Http {
    static final HttpClient CLIENT = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
  }

  /**
   * @param nodeIdPrefix the beginning of the workers' ids in the cluster, which their names lack
   */
  WorkerExitReporter(
      StartedProcessesFile startedProcesses,
      ServiceEndpoints endpoints,
      String nodeIdPrefix,
      LocalAccessToken token) {
    this(
        startedProcesses,
        endpoints,
        nodeIdPrefix,
        token,
        delay ->
            CompletableFuture.delayedExecutor(
                delay.toSeconds(), TimeUnit.SECONDS, DaemonThreads.perTask("worker-exit")));
  }

  WorkerExitReporter(
      StartedProcessesFile startedProcesses,
      ServiceEndpoints endpoints,
      String nodeIdPrefix,
      LocalAccessToken token,
      Function<Duration, Executor> timer) {
    this.startedProcesses = startedProcesses;
    this.endpoints = endpoints;
    this.nodeIdPrefix = nodeIdPrefix;
    this.token = token;
    this.timer = timer;
  }

  @Override
  public void started(Service service, long pid) {
    try {
      startedProcesses.started(service.name(), pid);
    } catch (IOException e) {
      logUnrecorded(service, e);
    }
  }

  @Override
  public void ended(Service service, long pid, int exitCode) {
    LOG.atInfo()
        .addKeyValue("service", service.name())
        .addKeyValue("pid", pid)
        .addKeyValue("exitCode", exitCode)
        .log("process ended");
    if (exitCode != 0 && exitCode != TERMINATED && isDurable(service)) {
      abruptEnds.add(service.name() + " ended with exit code " + exitCode);
    }
    if (service.kind() == ServiceKind.WORKER) {
      for (String master : endpoints.addresses(ServiceKind.MASTER)) {
        // There is no retry: without the report, the master notices the missing heartbeats.
        var _ = send(master, service, new WorkerExit(pid, null));
      }
    }
    try {
      startedProcesses.ended(service.name());
    } catch (IOException e) {
      logUnrecorded(service, e);
    }
  }

  private static boolean isDurable(Service service) {
    return service.kind() == ServiceKind.KAFKA || service.kind() == ServiceKind.CASSANDRA;
  }

  /** How a broker or a Cassandra node ended that did not shut down in order. */
  Optional<String> abruptEnd() {
    return abruptEnds.stream().findFirst();
  }

  /**
   * Does not throw: on a full disk, the supervisor would never notice that a service has ended, and
   * could not shut down.
   */
  private static void logUnrecorded(Service service, IOException e) {
    LOG.atError()
        .setCause(e)
        .addKeyValue("service", service.name())
        .log("the list of processes cannot be written, so a cleanup after a crash may miss some");
  }

  @Override
  public void removed(Service service, long pid) {
    WorkerExit removal = new WorkerExit(pid, true);
    endpoints
        .addresses(ServiceKind.MASTER)
        .forEach(master -> reportUntilAccepted(master, service, removal, FIRST_RETRY_DELAY));
  }

  /** Retries, because only this report tells the master that the worker was removed on purpose. */
  private void reportUntilAccepted(String master, Service worker, WorkerExit exit, Duration delay) {
    var _ =
        send(master, worker, exit)
            .thenAccept(accepted -> {
              if (!accepted && delay.compareTo(LONGEST_RETRY_DELAY) <= 0) {
                timer
                    .apply(delay)
                    .execute(
                        () -> reportUntilAccepted(master, worker, exit, delay.multipliedBy(2)));
              }
            });
  }

  /** Sends asynchronously. The future tells whether the master accepted the report. */
  private CompletableFuture<Boolean> send(String master, Service worker, WorkerExit exit) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(master + Route.WORKER_EXITED.with(nodeIdPrefix + worker.name())))
            .timeout(TIMEOUT)
            .header("Authorization", token.bearer())
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofByteArray(Json.bytes(exit)))
            .build();
    return Http.CLIENT
        .sendAsync(request, BodyHandlers.discarding())
        .whenComplete((response, failure) -> log(worker, response, failure))
        .handle((response, failure) -> failure == null && response.statusCode() < 300);
  }

  private static void log(Service worker, HttpResponse<Void> response, Throwable failure) {
    var line = failure == null ? LOG.atInfo() : LOG.atWarn();
    line.addKeyValue("workerId", worker.name())
        .addKeyValue("answer", failure == null ? response.statusCode() : failure.toString())
        .log("worker exit report to the master");
  }
}
