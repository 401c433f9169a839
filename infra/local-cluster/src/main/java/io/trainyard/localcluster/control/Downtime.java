package io.trainyard.localcluster.control;

import io.trainyard.localcluster.HomeLock;
import io.trainyard.localcluster.LocalCluster;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a home stopped while its files change or are copied, and keeps other commands from starting
 * it. For one thread.
 */
public final class Downtime implements AutoCloseable {
  private final TrainyardHome home;
  private final HomeLock starts;
  private final Optional<LocalClusterStatus> before;

  private Downtime(TrainyardHome home, HomeLock starts, Optional<LocalClusterStatus> before) {
    this.home = home;
    this.starts = starts;
    this.before = before;
  }

  /** Returns when all has stopped. The listener is called before that, if anything runs. */
  public static Downtime begin(TrainyardHome home, Runnable stopping)
      throws IOException, InterruptedException {
    SupervisorClient supervisor = new SupervisorClient(home);
    HomeLock starts = HomeLock.againstStarts(home);
    try {
      Optional<LocalClusterStatus> before =
          supervisor.status().filter(now -> now.phase().isAlive());
      LocalClusterShutdown end = new LocalClusterShutdown(supervisor);
      if (end.isNeeded()) {
        stopping.run();
        end.shutDown();
      }
      LocalCluster.cleanUp(home);
      return new Downtime(home, starts, before);
    } catch (IOException | InterruptedException | RuntimeException e) {
      starts.close();
      throw e;
    }
  }

  /**
   * Empty if nothing ran. It keeps the ports, which programs of the user and other computers know.
   */
  public Optional<SupervisorOptions> likeBefore() {
    return before.map(this::like);
  }

  private SupervisorOptions like(LocalClusterStatus status) {
    Topology kind =
        Topology.withOwnData().stream()
            .filter(one -> one.name().equals(status.topology()))
            .findFirst()
            .orElse(Topology.joined(Topology.standard().workers()));
    Topology topology = kind.isEmbedded() ? kind : kind.withWorkers(status.workers());
    Map<String, Integer> ports = new HashMap<>();
    for (ServiceStatus service : status.services()) {
      if (service.kind() != ServiceKind.TUNNEL
          && topology.services().contains(Service.named(service.name()))) {
        String address = service.address();
        ports.put(service.name(), Integer.valueOf(address.substring(address.lastIndexOf(':') + 1)));
      }
    }
    return new SupervisorOptions(home, topology, new RequestedPorts(ports, true))
        .withThreads(status.threads() == null ? null : new ThreadLimit(status.threads()))
        .withExtraWorkers(topology.equals(kind));
  }

  @Override
  public void close() throws IOException {
    starts.close();
  }
}
