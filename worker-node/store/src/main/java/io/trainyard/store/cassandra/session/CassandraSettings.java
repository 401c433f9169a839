package io.trainyard.store.cassandra.session;

import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The address of Cassandra.
 *
 * @param contactPoints native transport addresses of one or more nodes
 * @param datacenter the local datacenter, which holds the keyspace
 * @param replicas number of nodes that store each row, at least 1
 * @param login null if Cassandra needs none
 * @param slowLink whether the nodes may be behind a link of a few Mbit/s
 */
public record CassandraSettings(
    List<InetSocketAddress> contactPoints,
    String datacenter,
    int replicas,
    @Nullable CassandraLogin login,
    boolean slowLink) {

  public CassandraSettings {
    contactPoints = List.copyOf(contactPoints);
    if (contactPoints.isEmpty()) {
      throw new IllegalArgumentException("no Cassandra contact point");
    }
    if (replicas < 1) {
      throw new IllegalArgumentException("replicas must be at least 1, not " + replicas);
    }
    if (!datacenter.matches("\\w[\\w-]*")) {
      throw new IllegalArgumentException("invalid name of a datacenter: " + datacenter);
    }
  }

  /** The least number of nodes that exist. */
  int expectedNodes() {
    return Math.max(replicas, contactPoints.size());
  }
}
