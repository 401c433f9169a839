package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  public void write(Path file) throws IOException {
    PrivateFile.write(file, Json.pretty(this) + "\n");
  }

  static TunnelConfig read(Path file) throws IOException {
    return Json.read(Files.readAllBytes(file), TunnelConfig.class);
  }
}
