package io.trainyard.localcluster.running;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.launch.LaunchSpecFactory;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.localcluster.mode.MoveCommit;
import io.trainyard.localcluster.port.PortAllocator;
import io.trainyard.localcluster.port.PortGuard;
import io.trainyard.localcluster.port.PortReservations;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.process.ChildProcess;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.localcluster.process.OrphanProcessCleanup;
import io.trainyard.localcluster.process.StartedProcessesFile;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.localcluster.supervise.SupervisorThread;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running local cluster. Its services are child processes of this JVM. Each home folder runs at
 * most one local cluster at a time. Thread-safe.
 */
public final class LocalCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);
  private static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(15);

  private final @Nullable LockFile lock;
  private final PortReservations reservations = PortReservations.ofThisMachine();
  private final PortGuard portGuard = new PortGuard();
  private final boolean isFirstStart;
  private final Optional<Path> movedAside;
  private final WorkerExitReporter reporter;
  private final SupervisorThread supervisorThread;
  private final LocalWorkers workers;
  private final LocalSharing sharing;
  private final ScheduledExecutorService reports =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("service-report"));

  /** Prepares the folder and the ports, and starts nothing. */
  private LocalCluster(
      @Nullable LockFile lock,
      TrainyardHome home,
      LocalClusterFolder folder,
      Topology topology,
      RequestedPorts ports,
      Installation installation)
      throws IOException {
    this.lock = lock;
    isFirstStart = !folder.hasData();
    try {
      Clock clock = Clock.systemUTC();
      movedAside = folder.prepare(DataLayoutFingerprint.of(topology), clock);
      movedAside.ifPresent(p -> LOG.atWarn().addKeyValue("folder", p).log("moved old data aside"));
      ServiceEndpoints endpoints = allocate(reservations, folder, topology, ports);
      LocalClusterConfig config =
          new LocalClusterConfig(home, folder, topology, endpoints, installation);
      List<LaunchSpec> launchSpecs = new LaunchSpecFactory(config, System.getenv()).create();
      StartedProcessesFile started = new StartedProcessesFile(folder.startedProcessesFile());
      reporter = new WorkerExitReporter(started, endpoints, config.nodeIdPrefix(), home.token());
      portGuard.protect(endpoints, topology.isJoined());
      supervisorThread =
          new SupervisorThread(launchSpecs, config, ChildProcess::start, clock, reporter);
      supervisorThread.onTick(portGuard::retry);
      RequestedPorts later =
          topology.isEmbedded() ? ports : new RequestedPorts(Map.of(), ports.preferDefaults());
      workers = new LocalWorkers(config, reservations, portGuard, later, supervisorThread);
      sharing = new LocalSharing(workers);
    } catch (IOException | RuntimeException e) {
      portGuard.close();
      reservations.close();
      if (isFirstStart) {
        PatientFiles.deleteTree(folder.data());
      }
      throw e;
    }
  }

  private static ServiceEndpoints allocate(
      PortReservations reservations,
      LocalClusterFolder folder,
      Topology topology,
      RequestedPorts ports)
      throws IOException {
    PortAllocator allocator =
        new PortAllocator(
            reservations,
            topology.isEmbedded()
                ? ports.without(
                    ServiceKind.KAFKA, ServiceKind.CASSANDRA, ServiceKind.REDIS, ServiceKind.WORKER)
                : ports);
    ServiceEndpoints endpoints = allocator.allocate(topology.services());
    if (!topology.isJoined()) {
      return endpoints;
    }
    JoinedCluster joined = JoinedCluster.read(folder.joinedClusterFile()).refreshed();
    joined.write(folder.joinedClusterFile());
    return allocator.addRemote(endpoints, joined.membership().services());
  }

  /**
   * Cleans up after a crash and starts the services. Returns before they are ready.
   *
   * @throws LocalClusterException if another local cluster runs in this home, a requested port is
   *     in use, or no Redis is found
   */
  public static LocalCluster start(
      TrainyardHome home, Topology topology, RequestedPorts ports, Installation installation)
      throws IOException, InterruptedException {
    LockFile lock = home.lockCluster();
    try {
      // A command has done this already, with progress; a test has not.
      SystemRequirements.prepare(topology, System.getenv(), (bytes, of) -> {});
      recover(home);
      LocalCluster cluster =
          new LocalCluster(
              lock, home, LocalClusterFolder.of(home, topology), topology, ports, installation);
      ClusterFile.of(topology, cluster.endpoints()).write(home.clusterFile());
      if (topology.masters() > 0) {
        new ServiceReporter(
                home.serviceReport(), LocalClusterFolder.of(home, topology), Clock.systemUTC())
            .follow(cluster.supervisorThread, cluster.reports);
      }
      cluster.supervisorThread.start();
      cluster.sharing().reopen();
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** Refuses the ports that {@link #start} would refuse, so that no data moves in vain. */
  public static void checkPorts(TrainyardHome home, Topology topology, RequestedPorts ports)
      throws IOException {
    try (PortReservations trial = PortReservations.ofThisMachine()) {
      var _ = allocate(trial, LocalClusterFolder.of(home, topology), topology, ports);
    }
  }

  /** Starts the services without nodes and tells no client. The caller keeps the home's lock. */
  static LocalCluster startForMove(
      TrainyardHome home, LocalClusterFolder folder, Topology topology, Installation installation)
      throws IOException {
    LocalCluster cluster =
        new LocalCluster(
            null, home, folder, topology.withoutNodes(), RequestedPorts.anyFree(), installation);
    cluster.supervisorThread.start();
    return cluster;
  }

  /** How a broker or a Cassandra node ended that did not shut down in order. */
  Optional<String> abruptEnd() {
    return reporter.abruptEnd();
  }

  public ServiceEndpoints endpoints() {
    return workers.config().endpoints();
  }

  public ServiceLogin login() throws IOException {
    return workers.config().folder().login();
  }

  public LocalWorkers workers() {
    return workers;
  }

  public LocalSharing sharing() {
    return sharing;
  }

  /** Where this start moved the data of another configuration. */
  public Optional<Path> movedAside() {
    return movedAside;
  }

  public SupervisorThread supervisor() {
    return supervisorThread;
  }

  /** Returns once all processes have exited and the temporary files are gone. Keeps the data. */
  @Override
  public void close() throws IOException {
    try {
      supervisorThread.close();
      endReports();
      LocalClusterConfig config = workers.config();
      PatientFiles.delete(config.home().serviceReport());
      PatientFiles.delete(config.home().clusterFile());
      PatientFiles.delete(config.folder().startedProcessesFile());
      PatientFiles.deleteTree(config.folder().scratch());
      if (isFirstStart && masterNeverServed()) {
        // Otherwise the empty folder would decide the mode of the home.
        PatientFiles.deleteTree(config.folder().data());
      }
    } finally {
      portGuard.close();
      reservations.close();
      if (lock != null) {
        lock.close();
      }
    }
  }

  /** Waits for a report that is being written, so that no part of it stays. */
  private void endReports() {
    if (!reports.isShutdown()) {
      CompletableFuture.runAsync(reports::shutdown, reports).join();
    }
  }

  private boolean masterNeverServed() {
    return supervisorThread
        .snapshot()
        .failure()
        .filter(failure -> Service.named(failure.service()).kind() != ServiceKind.WORKER)
        .isPresent();
  }

  /**
   * Removes the processes and temporary files that a crashed local cluster left. Keeps the data.
   *
   * @return the number of processes it terminated
   * @throws LocalClusterException if a local cluster runs in this home
   */
  public static int cleanUp(TrainyardHome home) throws IOException, InterruptedException {
    // A supervisor that stops has deleted its file, and still holds the lock until its JVM exits.
    LockFile supervisor = home.lock(home.supervisorLock(), Duration.ofSeconds(30));
    try (supervisor) {
      LockFile cluster = home.lockCluster();
      try (cluster) {
        PatientFiles.delete(home.supervisorFile());
        return recover(home);
      }
    }
  }

  /** Ends what a crash has left, and completes or discards a move. Needs the home's lock. */
  static int recover(TrainyardHome home) throws IOException, InterruptedException {
    PatientFiles.delete(home.clusterFile());
    PatientFiles.delete(home.serviceReport());
    int ended = terminateOrphans(home);
    MoveCommit.recover(home);
    return ended;
  }

  /** Checks the folders of all topologies, because the crashed cluster may have had another one. */
  private static int terminateOrphans(TrainyardHome home) throws IOException, InterruptedException {
    int ended = 0;
    try (var folders = Files.newDirectoryStream(home.folder(), "box-*")) {
      for (Path path : folders) {
        LocalClusterFolder folder = new LocalClusterFolder(path);
        // Earlier versions let other users of the computer read the data.
        OwnerOnly.restrict(path);
        ended +=
            new OrphanProcessCleanup(ORPHAN_TIMEOUT)
                .terminate(StartedProcessesFile.read(folder.startedProcessesFile()));
        PatientFiles.delete(folder.startedProcessesFile());
        PatientFiles.deleteTree(folder.scratch());
      }
    }
    return ended;
  }
}
