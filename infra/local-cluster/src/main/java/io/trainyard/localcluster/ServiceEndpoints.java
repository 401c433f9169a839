package io.trainyard.localcluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ports of each service of the local cluster. Immutable.
 *
 * @param internalPorts the ports where services of one kind talk to each other (Kafka's
 *     controllers, Cassandra's storage); services without such a port are absent
 */
public record ServiceEndpoints(
    Map<Service, Integer> clientPorts, Map<Service, Integer> internalPorts) {
  public ServiceEndpoints {
    clientPorts = Map.copyOf(clientPorts);
    internalPorts = Map.copyOf(internalPorts);
  }

  public int port(Service service) {
    return required(clientPorts, service);
  }

  public int internalPort(Service service) {
    return required(internalPorts, service);
  }

  public ServiceEndpoints with(Service service, int port) {
    Map<Service, Integer> more = new LinkedHashMap<>(clientPorts);
    more.put(service, port);
    return new ServiceEndpoints(more, internalPorts);
  }

  public ServiceEndpoints without(Service service) {
    Map<Service, Integer> fewer = new LinkedHashMap<>(clientPorts);
    fewer.remove(service);
    return new ServiceEndpoints(fewer, internalPorts);
  }

  public String hostPort(Service service) {
    return service.host() + ":" + port(service);
  }

  /** Returns the address, with {@code http://} for nodes and {@code redis://} for Redis. */
  public String address(Service service) {
    return switch (service.kind()) {
      case MASTER, WORKER -> "http://" + hostPort(service);
      case REDIS -> "redis://" + hostPort(service);
      case KAFKA, CASSANDRA, GATEWAY -> hostPort(service);
      // A tunnel has no address of its own, so it shows those of the masters behind it.
      case TUNNEL -> String.join(",", addresses(ServiceKind.MASTER));
    };
  }

  /** Returns {@code host:port} of every broker, separated by commas. */
  public String kafkaBootstrap() {
    return String.join(",", addresses(ServiceKind.KAFKA));
  }

  /** Returns {@code host:port} of every node, separated by commas. */
  public String cassandraContactPoints() {
    return String.join(",", addresses(ServiceKind.CASSANDRA));
  }

  public String cassandraDatacenter() {
    return "dc1";
  }

  public int replicationFactor() {
    return isEmbedded() ? 1 : Math.min(2, servicesOf(ServiceKind.CASSANDRA).size());
  }

  /** Returns whether the nodes keep their state in a folder, and not in services. */
  public boolean isEmbedded() {
    return clientPorts.keySet().stream()
        .allMatch(service -> service.kind().isNode() || service.kind() == ServiceKind.GATEWAY);
  }

  /** Returns empty in the embedded mode. */
  public String redisUri() {
    return String.join(",", addresses(ServiceKind.REDIS));
  }

  public List<String> addresses(ServiceKind kind) {
    return servicesOf(kind).stream().map(this::address).toList();
  }

  public List<Service> servicesOf(ServiceKind kind) {
    return clientPorts.keySet().stream()
        .filter(service -> service.kind() == kind)
        .sorted((a, b) -> Integer.compare(a.number(), b.number()))
        .toList();
  }

  private static int required(Map<Service, Integer> ports, Service service) {
    Integer port = ports.get(service);
    if (port == null) {
      throw new IllegalArgumentException(service.name() + " is not part of this local cluster");
    }
    return port;
  }
}
