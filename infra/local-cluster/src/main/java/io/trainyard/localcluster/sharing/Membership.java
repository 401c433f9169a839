package io.trainyard.localcluster.sharing;

import java.util.Map;

/**
 * What a computer gets when it joins a cluster.
 *
 * @param computer its name in the cluster
 * @param secret with which it identifies itself to the gateway
 * @param clusterId Kafka's id of the cluster
 * @param servicePassword for Kafka, Cassandra and Redis
 * @param accessToken for the REST API
 * @param services {@code host:port} on the sharing computer by name, such as {@code kafka-1}
 */
public record Membership(
    String computer,
    String secret,
    String clusterId,
    String servicePassword,
    String accessToken,
    Map<String, String> services) {
  public Membership {
    services = Map.copyOf(services);
  }

  Membership withServices(Map<String, String> current) {
    return new Membership(computer, secret, clusterId, servicePassword, accessToken, current);
  }

  @Override
  public String toString() {
    return "Membership[" + computer + "]";
  }
}
