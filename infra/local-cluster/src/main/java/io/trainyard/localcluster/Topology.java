package io.trainyard.localcluster;

import java.util.ArrayList;
import java.util.List;

/**
 * Which services a local cluster has. Clusters with the same topology name share a data folder, so
 * a name must always mean the same brokers and Cassandra nodes. The number of workers may change.
 *
 * @param name {@code embedded}, {@code default}, {@code full} or {@code joined}
 * @param brokers Kafka brokers, 1 or 3
 * @param cassandraNodes Cassandra nodes, 1 or 2
 * @param masters 0 or 1; without a master there are data services only
 * @param workers 0 to 64, because the tasks topic has 64 partitions
 */
public record Topology(String name, int brokers, int cassandraNodes, int masters, int workers) {
  public static final int MAX_WORKERS = 64;
  private static final String JOINED = "joined";
  private static final String EMBEDDED = "embedded";

  public Topology {
    if (workers < 0 || workers > MAX_WORKERS) {
      throw new LocalClusterException(
          "A local cluster has 1 to " + MAX_WORKERS + " workers, not " + workers + ".");
    }
  }

  /** Has only a master, which keeps its state in SQLite and files, and a worker on demand. */
  public static Topology embedded() {
    return new Topology(EMBEDDED, 0, 0, 1, 0);
  }

  /** Returns the topologies that keep data on this computer, the preferred one first. */
  public static List<Topology> withOwnData() {
    return List.of(embedded(), standard(), full());
  }

  public static Topology standard() {
    return new Topology("default", 1, 1, 1, 2);
  }

  /** Has three brokers and two Cassandra nodes, so that data survives the loss of one of them. */
  public static Topology full() {
    return new Topology("full", 3, 2, 1, 2);
  }

  /** Has only workers, for a computer that has joined the cluster of another one. */
  public static Topology joined(int workers) {
    return new Topology(JOINED, 0, 0, 0, workers);
  }

  public boolean isJoined() {
    return name.equals(JOINED);
  }

  public boolean isEmbedded() {
    return name.equals(EMBEDDED);
  }

  /** Returns whether it has Kafka, Cassandra and Redis on this computer. */
  public boolean isCluster() {
    return !isEmbedded() && !isJoined();
  }

  /** Returns words that fit into the middle of a sentence. */
  public String description() {
    return isEmbedded() ? "the embedded mode" : "the " + name + " local cluster";
  }

  public Topology withWorkers(int count) {
    return new Topology(name, brokers, cassandraNodes, masters, count);
  }

  public Topology withoutNodes() {
    return new Topology(name, brokers, cassandraNodes, 0, 0);
  }

  public int replicationFactor() {
    return isEmbedded() ? 1 : Math.min(2, cassandraNodes);
  }

  /** Returns the services in the order in which {@code status} lists them. */
  public List<Service> services() {
    List<Service> services = new ArrayList<>();
    add(services, ServiceKind.MASTER, masters);
    add(services, ServiceKind.WORKER, workers);
    add(services, ServiceKind.KAFKA, brokers);
    add(services, ServiceKind.CASSANDRA, cassandraNodes);
    add(services, isJoined() ? ServiceKind.TUNNEL : ServiceKind.REDIS, isEmbedded() ? 0 : 1);
    return List.copyOf(services);
  }

  private static void add(List<Service> services, ServiceKind kind, int count) {
    for (int number = 1; number <= count; number++) {
      services.add(new Service(kind, number));
    }
  }
}
