package io.trainyard.localcluster.port;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the ports of every service: the port that the user asked for, otherwise the default port,
 * otherwise a free port nearby. For one use by one thread.
 */
public final class PortAllocator {
  private static final int NEARBY_PORTS = 100;

  private final PortReservations reservations;
  private final RequestedPorts request;
  private final Set<Integer> allocated = new HashSet<>();

  public PortAllocator(PortReservations reservations, RequestedPorts request) {
    this.reservations = reservations;
    this.request = request;
  }

  /**
   * Reserves the ports of these services.
   *
   * @throws LocalClusterException if a requested port is in use, or is requested for a service that
   *     does not exist
   */
  public ServiceEndpoints allocate(List<Service> services) {
    refuseUnknownNames(services);
    List<Service> listening =
        services.stream().filter(service -> service.kind() != ServiceKind.TUNNEL).toList();
    Map<Service, Integer> client = new HashMap<>();
    for (Service service : listening) {
      request
          .explicitFor(service)
          .ifPresent(port -> client.put(service, allocateExplicit(service, port)));
    }
    Set<Integer> wishes =
        new HashSet<>(listening.stream().map(PortAllocator::defaultPort).toList());
    for (Service service : listening) {
      client.computeIfAbsent(service, s -> allocateFree(s.host(), defaultPort(s), wishes));
    }
    return new ServiceEndpoints(client, internalPorts(listening, wishes));
  }

  /**
   * Adds the services of a cluster that this computer has joined. Here they need the same ports,
   * because Kafka and Cassandra tell clients their addresses. Only Redis, the master and a single
   * Cassandra node can have others.
   *
   * @param remote {@code host:port} on the sharing computer by name
   * @throws LocalClusterException if such a port is in use
   */
  public ServiceEndpoints addRemote(ServiceEndpoints own, Map<String, String> remote) {
    Map<Service, Integer> ports = new HashMap<>(own.clientPorts());
    boolean ring = remote.keySet().stream().filter(n -> n.startsWith("cassandra")).count() > 1;
    remote.forEach((name, address) -> {
      Service service = Service.named(name);
      int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
      boolean fixed =
          service.kind() == ServiceKind.KAFKA || (service.kind() == ServiceKind.CASSANDRA && ring);
      ports.put(
          service,
          fixed ? allocateRemote(service, port) : allocateFree(service.host(), port, Set.of()));
    });
    return new ServiceEndpoints(ports, own.internalPorts());
  }

  private int allocateRemote(Service service, int port) {
    if (!allocated.add(port) || !reservations.reserve(service.host(), port)) {
      throw new LocalClusterException(
          "Port "
              + port
              + " is in use on this computer, but "
              + service.name()
              + " of the cluster needs it here; end the program that uses it, or start the cluster"
              + " on the other computer with another one, such as `trainyard up --port "
              + service.name()
              + "="
              + (port < 50_000 ? port + 10_000 : port - 10_000)
              + "`.");
    }
    return port;
  }

  /** Chooses a port for a service without an internal port, avoiding those of the others. */
  public int allocateAdditional(Service service, ServiceEndpoints others) {
    allocated.addAll(others.clientPorts().values());
    allocated.addAll(others.internalPorts().values());
    return request
        .explicitFor(service)
        .filter(port -> !allocated.contains(port) && reservations.reserve(service.host(), port))
        .orElseGet(() -> allocateFree(service.host(), defaultPort(service), Set.of()));
  }

  private Map<Service, Integer> internalPorts(List<Service> services, Set<Integer> wishes) {
    Map<Service, Integer> internal = new HashMap<>();
    for (Service service : services) {
      if (service.kind() == ServiceKind.KAFKA) {
        internal.put(service, allocateFree(service.host(), 19_091 + service.number(), wishes));
      } else if (service.kind() == ServiceKind.CASSANDRA) {
        internal.put(service, allocateFree(service.host(), 6999 + service.number(), wishes));
      }
    }
    return internal;
  }

  private int allocateExplicit(Service service, int port) {
    if (!allocated.add(port) || !reservations.reserve(service.host(), port)) {
      throw new LocalClusterException(
          "Port "
              + port
              + ", requested for "
              + service.name()
              + ", is in use; choose another one or omit it to get a free one.");
    }
    return port;
  }

  private int allocateFree(String host, int preferred, Set<Integer> wishes) {
    if (request.preferDefaults()) {
      for (int port = preferred; port < preferred + NEARBY_PORTS; port++) {
        boolean othersWish = port != preferred && wishes.contains(port);
        if (!othersWish && !allocated.contains(port) && reservations.reserve(host, port)) {
          allocated.add(port);
          return port;
        }
      }
    }
    int port = reservations.reserveAny(host);
    return allocated.add(port) ? port : allocateFree(host, preferred, wishes);
  }

  private void refuseUnknownNames(List<Service> services) {
    Set<String> names = new HashSet<>();
    for (Service service : services) {
      names.add(service.name());
      names.add(service.kind().label());
    }
    for (String name : request.explicit().keySet()) {
      if (!names.contains(name)) {
        throw new LocalClusterException(
            "A port is requested for \"" + name + "\", but the cluster has no such service.");
      }
    }
  }

  /** The port of a service, unless another program uses it. */
  public static int defaultPort(Service service) {
    int number = service.number();
    return switch (service.kind()) {
      case MASTER -> 5000;
      case WORKER -> number == 1 ? 8000 : 8999 + number;
      case KAFKA -> 9091 + number;
      case CASSANDRA -> 8942 + 100 * number;
      case REDIS -> 6379;
      case GATEWAY -> 7443;
      case TUNNEL -> throw new IllegalArgumentException("the tunnel has no port of its own");
    };
  }
}
