package io.trainyard.localcluster.sharing;

import java.util.Map;

/**
 * What the tunnel process needs, in a file that the supervisor writes before each start.
 *
 * @param joinedCluster the file with the {@link JoinedCluster}
 * @param services the addresses on which the tunnel offers the services here, by name
 */
public record TunnelConfig(String joinedCluster, Map<String, String> services) {
  public TunnelConfig {
    services = Map.copyOf(services);
  }
}
