package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.awake.StayAwake;
import io.trainyard.localcluster.doctor.DatabaseCheck;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.mode.StartPlan;
import io.trainyard.localcluster.process.ProcessIdentity;
import io.trainyard.localcluster.process.ProcessMemory;
import io.trainyard.localcluster.running.DataMove;
import io.trainyard.localcluster.running.ExtraWorkers;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.localcluster.running.OnDemandWorker;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.StartFailure;
import io.trainyard.localcluster.supervise.SupervisorThread.Snapshot;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the supervisor: opens its HTTP endpoint, moves the data if the mode changes, starts the
 * local cluster, and closes all in reverse order.
 */
final class SupervisorRuntime implements SupervisorServer.Commands, DataMove.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(SupervisorRuntime.class);
  private static final int EXCERPT_LINES = 12;
  private static final int SECONDS_AFTER_FAILURE = 20;

  private final SupervisorOptions options;
  private final StartPlan plan;
  private final List<String> notes;
  private final CompletableFuture<Void> stopRequested = new CompletableFuture<>();

  /** This lock is held during the start, so that the shutdown finds all that was started. */
  private final Object starting = new Object();

  private final StatusRevision revision = new StatusRevision();
  private @Nullable SupervisorServer supervisorServer;
  private volatile @Nullable LocalCluster cluster;
  private volatile @Nullable String failure;
  private volatile List<String> excerpt = List.of();
  private volatile boolean stopping;
  private volatile @Nullable MoveProgress move;

  /** The caller holds the supervisor's lock, so that the plan stays valid. */
  SupervisorRuntime(SupervisorOptions options) {
    this.options = options;
    this.plan = options.plan();
    this.notes = new CopyOnWriteArrayList<>(plan.notes());
  }

  /** Opens the HTTP endpoint and writes {@code supervisor.json}, so that clients can connect. */
  void open() throws IOException {
    supervisorServer = new SupervisorServer(options.home().token(), this, revision);
    ProcessIdentity self =
        ProcessIdentity.of(ProcessHandle.current().pid())
            .orElseThrow(() -> new IOException("the system has no data on this process"));
    new SupervisorFile(self, supervisorServer.port()).write(options.home().supervisorFile());
  }

  @Override
  public void down() {
    stopRequested.complete(null);
  }

  @Override
  public void progress(MoveProgress progress) {
    move = progress;
    revision.increment();
  }

  @Override
  public void note(String sentence) {
    LOG.info("{}", sentence);
    notes.add(sentence);
    revision.increment();
  }

  @Override
  public String addWorker() throws IOException {
    return running().workers().add();
  }

  @Override
  public void removeWorker(String name) throws IOException {
    running().workers().remove(name);
  }

  @Override
  public void share() throws IOException {
    running().sharing().open();
  }

  @Override
  public void stopSharing() throws IOException {
    running().sharing().close();
  }

  private LocalCluster running() {
    LocalCluster running = cluster;
    if (running == null || stopping) {
      throw new LocalClusterException("The local cluster is still starting, or is shutting down.");
    }
    return running;
  }

  /** Starts the cluster and blocks until a shutdown is requested. Returns the exit code. */
  int runUntilStopped() throws InterruptedException {
    try {
      synchronized (starting) {
        plan.check();
        if (!stopRequested.isDone()) {
          moveData();
        }
        if (!stopRequested.isDone()) {
          startCluster();
        }
      }
    } catch (LocalClusterException e) {
      fail(String.valueOf(e.getMessage()), List.of());
    } catch (IOException | RuntimeException e) {
      LOG.atError().setCause(e).log("the local cluster could not start");
      fail("The local cluster could not start: " + e, List.of());
    }
    stopRequested.join();
    return failure == null ? 0 : 1;
  }

  private void moveData() throws IOException, InterruptedException {
    Topology source = plan.source();
    if (source != null) {
      LocalCluster.checkPorts(options.home(), plan.topology(), options.ports());
      try {
        new DataMove(options.home(), source, plan.topology(), this, stopRequested)
            .run(Installation.find());
      } finally {
        move = null;
      }
    }
  }

  private void startCluster() throws IOException, InterruptedException {
    LocalCluster started =
        LocalCluster.start(options.home(), plan.topology(), options.ports(), Installation.find());
    cluster = started;
    started.supervisor().onChange(revision::increment);
    revision.increment();
    OnDemandWorker.startFor(started, options.expectsWork());
    StayAwake.startFor(started);
    if (options.extraWorkers()) {
      ExtraWorkers.startFor(started, ThreadLimit.of(System.getenv()));
    }
    var _ =
        started
            .supervisor()
            .outcome()
            .thenAcceptAsync(
                failed -> failed.ifPresent(this::fail),
                DaemonThreads.perTask("supervisor-failure"));
  }

  /** The supervisor has already started to stop the services. */
  private void fail(StartFailure failed) {
    databaseFault().ifPresentOrElse(why -> fail(why, List.of()), () -> failWithLog(failed));
  }

  /** This is checked only after a failure, because it starts a process. */
  private Optional<String> databaseFault() {
    try {
      return plan.topology().isEmbedded()
          ? new DatabaseCheck(options.home(), Installation.find()).whyUnusable()
          : Optional.empty();
    } catch (IOException | RuntimeException e) {
      LOG.atWarn().setCause(e).log("the database cannot be checked");
      return Optional.empty();
    }
  }

  private void failWithLog(StartFailure failed) {
    try {
      fail(failed.message(), failed.log().excerpt(EXCERPT_LINES));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the log of the failed service cannot be read");
      fail(failed.message(), List.of());
    }
  }

  /** Keeps the process alive for a while, so that clients can ask why the start failed. */
  private void fail(String sentence, List<String> lines) {
    LOG.error("{}", sentence);
    excerpt = lines;
    failure = sentence;
    revision.increment();
    Executor later =
        CompletableFuture.delayedExecutor(
            SECONDS_AFTER_FAILURE, TimeUnit.SECONDS, DaemonThreads.perTask("supervisor-failure"));
    var _ =
        CompletableFuture.runAsync(this::down, later)
            .whenComplete((done, e) -> LOG.info("exiting after a failed start"));
  }

  @Override
  public LocalClusterStatus status() {
    LocalCluster running = cluster;
    Snapshot now = running == null ? null : running.supervisor().snapshot();
    List<ServiceStatus> services = now == null ? List.of() : now.services();
    return new LocalClusterStatus(
        phase(now),
        plan.topology().name(),
        running == null ? plan.topology().workers() : running.workers().countRegular(),
        running == null
            ? plan.topology().replicationFactor()
            : running.endpoints().replicationFactor(),
        ProcessHandle.current().pid(),
        services,
        memory(services),
        running == null ? null : running.movedAside().map(Path::toString).orElse(null),
        failure,
        excerpt,
        running == null ? null : ThreadLimit.of(System.getenv()).threads(),
        new LocalClusterStatus.Start(
            Long.getLong(SupervisorLauncher.STARTER, 0), move, List.copyOf(notes)));
  }

  private LocalClusterPhase phase(@Nullable Snapshot now) {
    if (failure != null) {
      return LocalClusterPhase.FAILED;
    } else if (stopping || stopRequested.isDone()) {
      return LocalClusterPhase.STOPPING;
    }
    // Reports FAILED only once the reason is known, which is a moment later.
    return now == null || now.phase() == LocalClusterPhase.FAILED
        ? LocalClusterPhase.STARTING
        : now.phase();
  }

  private static Map<String, Long> memory(List<ServiceStatus> services) {
    Map<String, Long> memory = new HashMap<>();
    ProcessMemory.residentBytes(ProcessHandle.current().pid())
        .ifPresent(bytes -> memory.put("supervisor", bytes));
    for (ServiceStatus service : services) {
      if (service.pid() != null) {
        ProcessMemory.residentBytes(service.pid())
            .ifPresent(bytes -> memory.put(service.name(), bytes));
      }
    }
    return memory;
  }

  /** Runs as a shutdown hook. No process may be left when it returns. */
  void close() {
    stopping = true;
    revision.increment();
    down();
    LocalCluster running;
    synchronized (starting) {
      running = cluster;
    }
    try {
      if (running != null) {
        running.close();
      }
      PatientFiles.delete(options.home().supervisorFile());
    } catch (IOException e) {
      LOG.atError().setCause(e).log("the files of the local cluster could not be removed");
    }
    SupervisorServer server = supervisorServer;
    if (server != null) {
      server.close();
    }
  }
}
