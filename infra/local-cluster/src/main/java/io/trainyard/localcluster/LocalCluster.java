package io.trainyard.localcluster;

import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.launch.LaunchSpecFactory;
import io.trainyard.localcluster.launch.LocalClusterConfig;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running local cluster. Its services are child processes of this JVM. Each home folder runs at
 * most one local cluster at a time. Thread-safe.
 */
public final class LocalCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);
  private static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(15);

  private final HomeLock lock;
  private final PortReservations reservations;
  private final PortGuard portGuard;
  private final Optional<Path> movedAside;
  private final SupervisorThread supervisorThread;
  private final LocalWorkers workers;
  private final LocalSharing sharing;

  private LocalCluster(
      HomeLock lock,
      PortReservations reservations,
      PortGuard portGuard,
      LocalWorkers workers,
      Optional<Path> movedAside,
      SupervisorThread supervisorThread) {
    this.lock = lock;
    this.reservations = reservations;
    this.portGuard = portGuard;
    this.workers = workers;
    this.sharing = new LocalSharing(workers);
    this.movedAside = movedAside;
    this.supervisorThread = supervisorThread;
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
    HomeLock lock = HomeLock.acquire(home.clusterLock());
    PortReservations reservations = PortReservations.ofThisMachine();
    PortGuard portGuard = new PortGuard();
    try {
      return start(lock, reservations, portGuard, home, topology, ports, installation);
    } catch (IOException | InterruptedException | RuntimeException e) {
      portGuard.close();
      reservations.close();
      lock.close();
      throw e;
    }
  }

  private static LocalCluster start(
      HomeLock lock,
      PortReservations reservations,
      PortGuard portGuard,
      TrainyardHome home,
      Topology topology,
      RequestedPorts ports,
      Installation installation)
      throws IOException, InterruptedException {
    // A command has done this already, with progress; a test has not.
    SystemRequirements.prepare(topology, System.getenv(), (bytes, of) -> {});
    terminateOrphans(home);
    Clock clock = Clock.systemUTC();
    LocalClusterFolder folder = new LocalClusterFolder(home.localClusterFolder(topology.name()));
    Optional<Path> movedAside = folder.prepare(DataLayoutFingerprint.of(topology), clock);
    movedAside.ifPresent(p -> LOG.atWarn().addKeyValue("folder", p).log("moved old data aside"));
    PortAllocator allocator = new PortAllocator(reservations, ports);
    ServiceEndpoints endpoints = allocator.allocate(topology.services());
    if (topology.isJoined()) {
      JoinedCluster joined = JoinedCluster.read(folder.joinedClusterFile()).refreshed();
      joined.write(folder.joinedClusterFile());
      endpoints = allocator.addRemote(endpoints, joined.membership().services());
    }
    LocalClusterConfig config =
        new LocalClusterConfig(home, folder, topology, endpoints, installation);
    List<LaunchSpec> launchSpecs = new LaunchSpecFactory(config, System.getenv()).create();
    WorkerExitReporter reporter =
        new WorkerExitReporter(
            new StartedProcessesFile(folder.startedProcessesFile()),
            endpoints,
            config.nodeIdPrefix(),
            home.token());
    portGuard.protect(endpoints, topology.isJoined());
    ClusterFile.of(topology, endpoints).write(home.clusterFile());
    SupervisorThread supervisorThread =
        new SupervisorThread(launchSpecs, config, ChildProcess::start, clock, reporter);
    supervisorThread.onTick(portGuard::retry);
    supervisorThread.start();
    LocalWorkers workers =
        new LocalWorkers(
            config,
            reservations,
            portGuard,
            new RequestedPorts(Map.of(), ports.preferDefaults()),
            supervisorThread);
    LocalCluster cluster =
        new LocalCluster(lock, reservations, portGuard, workers, movedAside, supervisorThread);
    cluster.sharing().reopen();
    return cluster;
  }

  public ServiceEndpoints endpoints() {
    return workers.config().endpoints();
  }

  /** How clients log in to the services. */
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
      LocalClusterConfig config = workers.config();
      Files.deleteIfExists(config.home().clusterFile());
      Files.deleteIfExists(config.folder().startedProcessesFile());
      FileTree.delete(config.folder().scratch());
    } finally {
      portGuard.close();
      reservations.close();
      lock.close();
    }
  }

  /**
   * Removes the processes and temporary files that a crashed local cluster left. Keeps the data.
   *
   * @return the number of processes it terminated
   * @throws LocalClusterException if a local cluster runs in this home
   */
  public static int cleanUp(TrainyardHome home) throws IOException, InterruptedException {
    HomeLock supervisor = HomeLock.acquire(home.supervisorLock());
    try {
      HomeLock cluster = HomeLock.acquire(home.clusterLock());
      try {
        Files.deleteIfExists(home.clusterFile());
        Files.deleteIfExists(home.supervisorFile());
        return terminateOrphans(home);
      } finally {
        cluster.close();
      }
    } finally {
      supervisor.close();
    }
  }

  /** Checks the folders of all topologies, because the crashed cluster may have had another one. */
  private static int terminateOrphans(TrainyardHome home) throws IOException, InterruptedException {
    int ended = 0;
    try (var folders = Files.newDirectoryStream(home.folder(), "box-*")) {
      for (Path path : folders) {
        LocalClusterFolder folder = new LocalClusterFolder(path);
        // Earlier versions let other users of the computer read the data.
        PrivateFolder.protect(path);
        ended +=
            new OrphanProcessCleanup(ORPHAN_TIMEOUT)
                .terminate(StartedProcessesFile.read(folder.startedProcessesFile()));
        Files.deleteIfExists(folder.startedProcessesFile());
        FileTree.delete(folder.scratch());
      }
    }
    return ended;
  }
}
