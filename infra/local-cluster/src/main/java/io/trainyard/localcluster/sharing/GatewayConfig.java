package io.trainyard.localcluster.sharing;

import java.util.Map;

/**
 * What the gateway process needs, in a file that the supervisor writes before each start.
 *
 * @param port on which it listens for other computers
 * @param clusterId Kafka's id of the cluster
 * @param services {@code host:port} by name, such as {@code kafka-1}
 * @param sharedCluster the file with invitations and computers
 * @param keyStore the key of the cluster's certificate; its password is that of the services
 */
public record GatewayConfig(
    int port,
    String clusterId,
    String servicePassword,
    String accessToken,
    Map<String, String> services,
    String sharedCluster,
    String keyStore) {
  public GatewayConfig {
    services = Map.copyOf(services);
  }

  @Override
  public String toString() {
    return "GatewayConfig[" + port + "]";
  }
}
