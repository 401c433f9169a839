package io.trainyard.localcluster.join;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.sharing.GatewayAddress;
import io.trainyard.localcluster.sharing.GatewayClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The cluster of another computer that this one uses over HTTPS, without lending its cores.
 *
 * @param hosts all addresses of the sharing computer, the best one first
 * @param fingerprint identifies the certificate that the gateway must have
 * @param publicKeyPin does the same for curl's {@code --pinnedpubkey}
 * @param token the bearer token of the person
 */
public record RemoteCluster(
    List<String> hosts,
    int port,
    String fingerprint,
    String publicKeyPin,
    String person,
    String token) {
  /** Returns empty unless the user's own home uses such a cluster. Contacts nobody. */
  public static Optional<RemoteCluster> of(TrainyardHome own) throws IOException {
    Path file = own.remoteClusterFile();
    return Files.exists(file)
        ? Optional.of(Json.read(Files.readAllBytes(file), RemoteCluster.class))
        : Optional.empty();
  }

  public GatewayAddress addresses() {
    return new GatewayAddress(hosts, port);
  }

  /**
   * Returns the URL of the address that answers, or of the only one without trying it. Blocking.
   *
   * @throws io.trainyard.localcluster.LocalClusterException with the likely reason if none answers
   */
  public URI find() {
    return URI.create("https://" + addresses().call(fingerprint, GatewayClient::host) + ":" + port);
  }

  @Override
  public String toString() {
    return "RemoteCluster[" + addresses().text() + "]";
  }
}
