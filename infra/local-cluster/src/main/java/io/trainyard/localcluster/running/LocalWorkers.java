package io.trainyard.localcluster.running;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.launch.LaunchSpecFactory;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.localcluster.port.PortAllocator;
import io.trainyard.localcluster.port.PortGuard;
import io.trainyard.localcluster.port.PortReservations;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.SupervisorThread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds workers to the running local cluster and removes them. The next start does not keep these
 * changes. Thread-safe.
 */
public final class LocalWorkers {
  private final PortReservations reservations;
  private final PortGuard portGuard;
  private final RequestedPorts ports;
  private final SupervisorThread supervisorThread;
  private final List<String> extra = new ArrayList<>();
  private LocalClusterConfig config;
  private boolean changedByUser;
  private @Nullable Service onDemand;

  LocalWorkers(
      LocalClusterConfig config,
      PortReservations reservations,
      PortGuard portGuard,
      RequestedPorts ports,
      SupervisorThread supervisorThread) {
    this.config = config;
    this.reservations = reservations;
    this.portGuard = portGuard;
    this.ports = ports;
    this.supervisorThread = supervisorThread;
  }

  public synchronized LocalClusterConfig config() {
    return config;
  }

  /**
   * Starts another worker. Returns before it is ready.
   *
   * @return its name
   * @throws LocalClusterException if the cluster has the maximum number of workers, has no master,
   *     or is shutting down
   */
  public synchronized String add() throws IOException {
    ServiceEndpoints now = config.endpoints();
    if (now.servicesOf(ServiceKind.MASTER).isEmpty()) {
      throw new LocalClusterException(
          "This local cluster has no master, so it cannot have workers.");
    }
    if (now.servicesOf(ServiceKind.WORKER).size() >= Topology.MAX_WORKERS) {
      throw new LocalClusterException(
          "A local cluster has at most " + Topology.MAX_WORKERS + " workers.");
    }
    Service worker = nextWorker(now);
    start(worker);
    changedByUser = true;
    return worker.name();
  }

  /** The number of workers without the {@link ExtraWorkers}. */
  public synchronized int countRegular() {
    return config.endpoints().servicesOf(ServiceKind.WORKER).size() - extra.size();
  }

  synchronized List<String> extra() {
    return List.copyOf(extra);
  }

  /** Does nothing once the user has added or removed a worker, and so chosen their number. */
  synchronized void addExtra() throws IOException {
    if (!changedByUser) {
      Service worker = nextWorker(config.endpoints());
      start(worker, () -> extra.add(worker.name()));
    }
  }

  /** Does nothing if the user has removed it meanwhile. */
  synchronized void removeExtra(String name) throws IOException {
    if (extra.remove(name)) {
      stop(Service.named(name));
    }
  }

  public synchronized boolean isEmpty() {
    return config.endpoints().servicesOf(ServiceKind.WORKER).isEmpty();
  }

  /** Starts the worker of the embedded mode, unless there is a worker. */
  synchronized void addOnDemand() throws IOException {
    if (isEmpty()) {
      Service worker = nextWorker(config.endpoints());
      start(worker, () -> onDemand = worker);
    }
  }

  /** Does nothing if {@link #addOnDemand} has started none, or the user has removed it. */
  synchronized void removeOnDemand() throws IOException {
    Service worker = onDemand;
    onDemand = null;
    if (worker != null) {
      stop(worker);
    }
  }

  /** Starts an additional service. Returns before it is ready. */
  synchronized void start(Service service) throws IOException {
    start(service, () -> {});
  }

  /** On a full disk, the service starts although this method fails. */
  private void start(Service service, Runnable started) throws IOException {
    ServiceEndpoints now = config.endpoints();
    int port = new PortAllocator(reservations, ports).allocateAdditional(service, now);
    LocalClusterConfig extended = config.with(now.with(service, port));
    supervisorThread.add(
        new LaunchSpecFactory(extended, System.getenv()).create(service), extended);
    started.run();
    update(extended);
  }

  /** Asks a service to end. Returns before it has. */
  synchronized void stop(Service service) throws IOException {
    supervisorThread.retire(service.name());
    // The process still uses its port, so nobody else takes it before the process has exited.
    reservations.release(service.host(), config.endpoints().port(service));
    update(config.with(config.endpoints().without(service)));
  }

  /**
   * Asks a worker to hand over its run and exit. Returns before it has exited.
   *
   * @throws LocalClusterException if there is no such worker, or it is the last one of a cluster
   */
  public synchronized void remove(String name) throws IOException {
    List<Service> workers = config.endpoints().servicesOf(ServiceKind.WORKER);
    Service worker =
        workers.stream()
            .filter(service -> service.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                new LocalClusterException(
                    "This local cluster has no such worker; it has " + names(workers) + "."));
    boolean embedded = config.topology().isEmbedded();
    if (workers.size() == 1 && !embedded) {
      throw new LocalClusterException(
          name + " is the last worker and stays; `trainyard down` stops the whole cluster.");
    }
    extra.remove(name);
    if (worker.equals(onDemand)) {
      // The worker returns with the next run, so this is no choice of a number of workers.
      onDemand = null;
    } else {
      changedByUser = true;
    }
    stop(worker);
    if (countRegular() == 0 && !embedded) {
      // One worker must stay after the search.
      extra.remove(0);
    }
  }

  /** A number is free once the worker that had it has exited. */
  private Service nextWorker(ServiceEndpoints now) {
    Set<String> taken =
        supervisorThread.snapshot().services().stream()
            .map(ServiceStatus::name)
            .collect(Collectors.toSet());
    now.servicesOf(ServiceKind.WORKER).forEach(worker -> taken.add(worker.name()));
    int number = 1;
    while (taken.contains(new Service(ServiceKind.WORKER, number).name())) {
      number++;
    }
    return new Service(ServiceKind.WORKER, number);
  }

  private void update(LocalClusterConfig next) throws IOException {
    config = next;
    portGuard.protect(next.endpoints(), next.topology().isJoined());
    ClusterFile.of(next.topology(), next.endpoints()).write(next.home().clusterFile());
  }

  private static String names(List<Service> workers) {
    return workers.isEmpty()
        ? "none"
        : workers.stream().map(Service::name).collect(Collectors.joining(", "));
  }
}
