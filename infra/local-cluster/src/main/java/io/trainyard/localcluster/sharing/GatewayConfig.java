package io.trainyard.localcluster.sharing;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the gateway process needs, in a file that the supervisor writes before each start. The
 * gateway needs nothing else of a home, so it also runs in a container beside the master.
 *
 * @param port on which it listens for other computers
 * @param clusterId Kafka's id of the cluster; only lending computers get it
 * @param master {@code host:port} of the master's REST API
 * @param services {@code host:port} of the services for lending computers by name, such as {@code
 *     kafka-1}; empty if no computer can lend its cores
 * @param sharedCluster the file with invitations and computers; it must exist, may be empty, and is
 *     replaced by renaming
 * @param keyStore the key of the cluster's certificate; its password is that of the services
 * @param sharingEnded if this file exists at the start, the gateway revokes the tokens of people
 *     that are older than it, and deletes it
 * @param routes where the gateway reaches the services in containers; null elsewhere
 */
public record GatewayConfig(
    int port,
    String clusterId,
    String servicePassword,
    String accessToken,
    String master,
    Map<String, String> services,
    String sharedCluster,
    String keyStore,
    String sharingEnded,
    @Nullable Map<String, String> routes) {
  public GatewayConfig {
    services = Map.copyOf(services);
  }

  /** Returns null for an unknown service. */
  public @Nullable String routeTo(String service) {
    return (routes == null ? services : routes).get(service);
  }

  @Override
  public String toString() {
    return "GatewayConfig[" + port + "]";
  }
}
