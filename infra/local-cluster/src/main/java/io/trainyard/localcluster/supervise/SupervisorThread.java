package io.trainyard.localcluster.supervise;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.localcluster.process.ServiceLogFile;
import io.trainyard.localcluster.process.ServiceProcess;
import io.trainyard.localcluster.readiness.ReadinessCheck;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Supervisor} on a separate thread, ten times a second. Thread-safe. The reported
 * status is at most one tick old.
 */
public final class SupervisorThread implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SupervisorThread.class);
  private static final long TICK_MILLIS = 100;
  private static final Duration LOG_CHECK_INTERVAL = Duration.ofMinutes(1);

  private final Supervisor supervisor;
  private final ServiceProcess.Starter starter;
  private final Clock clock;
  private final ScriptWorkspaces workspaces;
  private final ChildProcessListener processListener;
  private final ScheduledExecutorService thread;
  private final ExecutorService probes;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CompletableFuture<Optional<StartFailure>> outcome = new CompletableFuture<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> timers = new CopyOnWriteArrayList<>();
  private volatile Snapshot snapshot;
  private Instant nextLogCheck;

  public record Snapshot(
      LocalClusterPhase phase, Optional<StartFailure> failure, List<ServiceStatus> services) {}

  public SupervisorThread(
      List<LaunchSpec> launchSpecs,
      LocalClusterConfig config,
      ServiceProcess.Starter starter,
      Clock clock,
      ChildProcessListener processListener)
      throws IOException {
    this.workspaces = config.home().workspaces();
    this.starter = starter;
    this.clock = clock;
    this.processListener = processListener;
    // Each service has one check at a time, so there are at most as many threads as services.
    this.probes = Executors.newCachedThreadPool(DaemonThreads.named("readiness-check"));
    this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("supervisor"));
    List<SupervisedService> services = new ArrayList<>();
    for (LaunchSpec launchSpec : launchSpecs) {
      services.add(supervised(launchSpec, config));
    }
    this.supervisor =
        new Supervisor(services, config.endpoints(), clock, StartTimeout.ofThisComputer());
    this.snapshot = takeSnapshot();
    this.nextLogCheck = clock.instant().plus(LOG_CHECK_INTERVAL);
  }

  private SupervisedService supervised(LaunchSpec launchSpec, LocalClusterConfig config)
      throws IOException {
    ReadinessCheck readinessCheck =
        ReadinessCheck.of(launchSpec.service(), config.endpoints(), config.folder());
    return new SupervisedService(
        launchSpec,
        starter,
        new ReadinessPoller(readinessCheck, probes, clock),
        clock,
        processListener);
  }

  public void start() {
    thread.execute(supervisor::start);
    // The future is not needed, because a tick logs its own failures.
    var _ = thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Calls the listener after each change from now on, on the supervisor's thread. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Calls this ten times a second, on the supervisor's thread. */
  public void onTick(Runnable timer) {
    timers.add(timer);
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  /** Completes once all services are ready (empty) or the start has failed. */
  public CompletableFuture<Optional<StartFailure>> outcome() {
    return outcome.copy();
  }

  /** Stops one service until {@link #startService} starts it again. */
  public void stopService(String name) {
    CompletableFuture.runAsync(() -> supervisor.stopService(name), thread).join();
  }

  public void startService(String name) {
    CompletableFuture.runAsync(() -> supervisor.startService(name), thread).join();
  }

  /**
   * Starts an additional service and restarts it like the others.
   *
   * @throws LocalClusterException if the cluster is shutting down
   */
  public void add(LaunchSpec launchSpec, LocalClusterConfig config) throws IOException {
    SupervisedService added = supervised(launchSpec, config);
    onThread(() -> supervisor.add(added, config.endpoints()));
  }

  /** Asks a service to shut down and removes it from the cluster. Returns before it has exited. */
  public void retire(String name) {
    onThread(() -> supervisor.retire(name));
  }

  private void onThread(Runnable work) {
    try {
      CompletableFuture.runAsync(work, thread).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof LocalClusterException refused) {
        throw refused;
      }
      throw e;
    } catch (RejectedExecutionException e) {
      throw new LocalClusterException("The local cluster has stopped.", e);
    }
  }

  /** Stops all services and returns once their processes have exited. */
  @Override
  public void close() {
    if (!thread.isShutdown()) {
      CompletableFuture<Void> scriptsEnded = new CompletableFuture<>();
      thread.execute(() -> supervisor.stopAfter(scriptsEnded));
      try {
        stopScripts(scriptsEnded);
      } finally {
        scriptsEnded.complete(null);
        // The wait ignores interrupts, which would leave processes running. Each has a time limit.
        ended.join();
      }
      thread.shutdown();
      probes.shutdown();
    }
  }

  /** Scripts save and send their files while the master still runs. No other starts afterwards. */
  private void stopScripts(CompletableFuture<Void> scriptsEnded) {
    try {
      LockFile stopping = workspaces.stop();
      try (stopping) {
        if (!workspaces.awaitIdle(ScriptWorkspaces.TIME_TO_STOP)) {
          LOG.warn("the files of a script stay in {} until the next start", workspaces.root());
        }
        scriptsEnded.complete(null);
        ended.join();
      }
    } catch (IOException | TrainyardException e) {
      LOG.atWarn().setCause(e).log("scripts get no time to save");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void tick() {
    try {
      supervisor.tick();
      timers.forEach(Runnable::run);
      publish(snapshot, takeSnapshot());
      truncateLogs();
    } catch (IOException | RuntimeException e) {
      // An uncaught exception would cancel all later ticks.
      LOG.atError().setCause(e).log("a tick of the supervisor failed");
    }
  }

  private void publish(Snapshot before, Snapshot now) {
    snapshot = now;
    Map<String, ServiceStatus.State> states =
        before.services().stream()
            .collect(Collectors.toMap(ServiceStatus::name, ServiceStatus::state));
    for (ServiceStatus service : now.services()) {
      if (service.state() != states.get(service.name())) {
        LOG.atInfo()
            .addKeyValue("service", service.name())
            .addKeyValue("state", service.state())
            .addKeyValue("pid", service.pid())
            .addKeyValue("why", service.why())
            .log("service changed");
      }
    }
    if (!now.equals(before)) {
      listeners.forEach(Runnable::run);
    }
    if (now.phase() != LocalClusterPhase.STARTING) {
      outcome.complete(now.failure());
    }
    if (supervisor.allEnded() && now.phase() != LocalClusterPhase.READY) {
      ended.complete(null);
    }
  }

  private Snapshot takeSnapshot() {
    return new Snapshot(supervisor.phase(), supervisor.failure(), supervisor.status());
  }

  private void truncateLogs() throws IOException {
    if (clock.instant().isBefore(nextLogCheck)) {
      return;
    }
    nextLogCheck = clock.instant().plus(LOG_CHECK_INTERVAL);
    for (Path log : supervisor.logs()) {
      new ServiceLogFile(log).truncateIfTooLarge();
    }
  }
}
